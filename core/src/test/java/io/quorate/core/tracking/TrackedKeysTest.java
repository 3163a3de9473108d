package io.quorate.core.tracking;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrackedKeysTest {
    private static final int COUNT_MAX = 3;

    private final TrackedKeys keys = new TrackedKeys(COUNT_MAX, Runnable::run);

    /// A client that notes what it is told.
    private static final class Client implements Tracker.Inbox {
        final List<String> told = new ArrayList<>();
        final Tracker tracker = new Tracker(this);
        int unansweredCount;
        int heldCount;
        boolean ignoresDropAll;

        @Override
        public void drop(List<byte[]> all) {
            for (byte[] key : all) told.add(new String(key, US_ASCII));
        }

        @Override
        public void dropAll() {
            told.add("all");
        }

        @Override
        public boolean ignoresDropAll() {
            return ignoresDropAll;
        }

        @Override
        public int unansweredCount() {
            return unansweredCount;
        }

        @Override
        public int heldCount() {
            return heldCount;
        }

        void answered() {
            unansweredCount--;
            tracker.replied();
        }
    }

    private Client client() {
        var client = new Client();
        keys.begin(client.tracker, new Tracker.Mode(List.of(), Tracker.Choice.ALL, false, 0));
        return client;
    }

    /// Asks for a key; the reply is still to come.
    private void ask(Client client, String key) {
        keys.read(client.tracker, key.getBytes(US_ASCII));
        client.unansweredCount++;
    }

    private void read(Client client, String key) {
        ask(client, key);
        client.answered();
    }

    private void change(String key) {
        keys.changed(key.getBytes(US_ASCII), null);
    }

    @Test
    void aClientIsToldOnceAndForgotten() {
        Client client = client();
        read(client, "a");
        change("a");
        change("a");
        keys.beat();
        assertThat(client.told).containsExactly("a");
        assertThat(keys.keyCount()).isZero();
    }

    @Test
    void aChangeBeforeTheReplyIsToldAgainBehindIt() {
        Client client = client();
        ask(client, "a");
        ask(client, "b");
        change("a");
        client.answered();
        assertThat(client.told).containsExactly("a");
        client.answered();
        assertThat(client.told).containsExactly("a", "a");
    }

    @Test
    void aClientIsToldOfItsOwnWriteOnceAndBehindTheReply() {
        Client client = client();
        read(client, "a");
        keys.changed("a".getBytes(US_ASCII), client.tracker);
        client.unansweredCount++;
        assertThat(client.told).isEmpty();
        client.answered();
        assertThat(client.told).containsExactly("a");
    }

    @Test
    void aClientIsToldOfItsOwnWritesWithAPrefixOnceAndBehindTheReply() {
        List<Runnable> endOfTurn = new ArrayList<>();
        var some = new TrackedKeys(COUNT_MAX, endOfTurn::add);
        var client = new Client();
        List<byte[]> prefixes = List.of("a".getBytes(US_ASCII));
        some.begin(client.tracker, new Tracker.Mode(prefixes, Tracker.Choice.ALL, false, 0));
        some.changed("a1".getBytes(US_ASCII), client.tracker);
        client.unansweredCount++;
        endOfTurn.removeFirst().run();
        assertThat(client.told).isEmpty();
        client.answered();
        assertThat(client.told).containsExactly("a1");
        some.flushed(client.tracker);
        client.unansweredCount++;
        assertThat(client.told).hasSize(1);
        client.answered();
        assertThat(client.told).containsExactly("a1", "all");
    }

    @Test
    void wordOfAnOwnWriteWaitsForTheRepliesBeforeItAndNotForThoseBehindIt() {
        Client client = client();
        read(client, "a");
        client.heldCount = 1;
        client.unansweredCount = 3;
        keys.changed("a".getBytes(US_ASCII), client.tracker);
        client.answered();
        assertThat(client.told).isEmpty();
        client.answered();
        assertThat(client.told).containsExactly("a");
        client.answered();
        assertThat(client.told).hasSize(1);
    }

    @Test
    void aClientThatMayStoreAValueLateIsToldOfEachChangeAndOnceMore() {
        keys.repeatEarly();
        Client client = client();
        read(client, "a");
        change("a");
        change("a");
        assertThat(client.told).containsExactly("a", "a");
        assertThat(keys.keyCount()).isZero();
        keys.beat();
        assertThat(client.told).hasSize(2);
        keys.beat();
        assertThat(client.told).hasSize(3);
        keys.beat();
        change("a");
        assertThat(client.told).hasSize(3);
    }

    @Test
    void aValueThatIsStoredLateIsDroppedWhileALaterReadOfItsKeyHangs() {
        keys.repeatEarly();
        Client client = client();
        read(client, "a");
        ask(client, "a");
        change("a");
        keys.beat();
        assertThat(client.told).containsExactly("a");
        keys.beat();
        keys.beat();
        assertThat(client.told).containsExactly("a", "a");
    }

    @Test
    void aClientThatHasStoredAValueIsToldOnce() {
        keys.repeatEarly();
        Client client = client();
        read(client, "a");
        keys.beat();
        keys.beat();
        change("a");
        change("a");
        keys.beat();
        keys.beat();
        assertThat(client.told).containsExactly("a");
    }

    @Test
    void deletionOfAllKeysForgetsThem() {
        keys.repeatEarly();
        Client client = client();
        read(client, "a");
        Client ignorant = client();
        ignorant.ignoresDropAll = true;
        read(ignorant, "a");
        keys.flushed(null);
        assertThat(client.told).containsExactly("all");
        assertThat(ignorant.told).containsExactly("all", "a");
        assertThat(keys.keyCount()).isZero();
        assertThat(keys.readerCount()).isZero();
    }

    @Test
    void theOldestKeyGivesWay() {
        Client client = client();
        for (int i = 0; i <= COUNT_MAX; i++) read(client, "key" + i);
        assertThat(client.told).containsExactly("key0");
        assertThat(keys.keyCount()).isEqualTo(COUNT_MAX);
    }

    @Test
    void aLowerLimitHoldsAtOnce() {
        Client client = client();
        for (int i = 0; i < COUNT_MAX; i++) read(client, "key" + i);
        keys.limit(1);
        assertThat(client.told).containsExactly("key0", "key1");
        assertThat(keys.keyCount()).isEqualTo(1);
    }

    @Test
    void aClientThatHasEndedTrackingIsToldNothing() {
        Client client = client();
        Client other = client();
        read(client, "a");
        keys.end(client.tracker);
        change("a");
        assertThat(client.told).isEmpty();
        assertThat(other.told).isEmpty();
    }
}
