package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.shard.partition.Fetches;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Requests that wait until their rows are read from the store's disk.
class ParkedRequestTest {
    private final Node node = Node.serving();
    private final Node.Session client = node.connect();
    private final Node.Session other = node.connect();

    @BeforeEach
    void aColdRow() {
        node.given("SET a 1");
        node.store.isWarm = false;
    }

    @Test
    void aParkedRequestIsAnsweredOnceItsRowsAreThereAndThoseBehindItWait() {
        client.say("GET a").say("SET b 2").say("GET b");
        assertThat(node.store.waiting()).containsExactly("fetch");
        assertThat(client.heard()).isEmpty();
        node.settle();
        assertThat(client.heard()).containsExactly("1", "OK", "2");
    }

    @Test
    void aKeyThatIsNamedManyTimesIsReadOnce() {
        client.say("MGET a a a b a");
        assertThat(node.store.waiting()).containsExactly("fetch", "fetch");
        node.settle();
        assertThat(client.heard()).containsExactly("[1, 1, 1, nil, 1]");
    }

    @Test
    void manyColdKeysAreReadSomeAtATime() {
        client.say(mget(3 * Fetches.UNDER_WAY_MAX));
        assertThat(node.store.waiting()).hasSize(Fetches.UNDER_WAY_MAX);
        node.store.step();
        assertThat(node.store.waiting()).hasSize(Fetches.UNDER_WAY_MAX);
        node.settle();
        assertThat(client.lastHeard()).startsWith("[nil, nil,").endsWith("nil, 1]");
    }

    @Test
    void readingEndsWhenMoreWasReadThanACommandMay() {
        Node small = Node.serving(Node.CONFIG.withReadBytesMax(2_000));
        int keyCount = 3 * Fetches.UNDER_WAY_MAX;
        for (int i = 0; i < keyCount; i++) small.given("SET key" + i + " " + "v".repeat(600));
        small.store.isWarm = false;
        Node.Session reader = small.connect().say(mget(keyCount));
        int reads = 0;
        while (small.store.step()) reads++;
        assertThat(reads).isBetween(Fetches.UNDER_WAY_MAX, Fetches.UNDER_WAY_MAX + 4);
        small.settle();
        assertThat(reader.lastHeard()).contains("may read at most 2000 bytes at a time");
    }

    private static String mget(int keyCount) {
        var line = new StringBuilder("MGET");
        for (int i = 0; i < keyCount; i++) line.append(" key").append(i);
        return line.append(" a").toString();
    }

    @Test
    void aParkedRequestDoesNotKeepOtherClientsWaiting() {
        client.say("GET a");
        node.store.stall();
        other.say("SET b 2").say("GET b");
        node.settle();
        assertThat(other.heard()).containsExactly("OK", "2");
        assertThat(client.heard()).isEmpty();
    }

    @Test
    void aParkedRequestSeesWhatWasWrittenMeanwhileAndWaitsForIt() {
        client.say("GET a");
        node.store.stall();
        other.say("SET a 2"); // the read of the old value's prefix overtakes the fetch
        node.store.step();
        node.store.letGo();
        node.store.step();
        assertThat(client.heard()).isEmpty();
        node.settle();
        assertThat(client.heard()).containsExactly("2");
    }

    @Test
    void twoParkedIncrementsBothCount() {
        client.say("INCR a");
        other.say("INCR a");
        node.settle();
        assertThat(client.heard()).containsExactly("2");
        assertThat(other.heard()).containsExactly("3");
    }

    @Test
    void theRequestOfAClientThatLeavesWhileItIsParkedDoesNotRun() {
        client.say("INCR a").say("INCR a");
        client.leave();
        node.settle();
        assertThat(client.heard()).isEmpty();
        other.say("GET a");
        node.settle();
        assertThat(other.heard()).containsExactly("1");
    }

    @Test
    void aClientThatLeftWhileItWasParkedKeepsNothingInTheOverlay() {
        client.say("GET a");
        node.store.stall();
        other.say("SET b 2");
        node.settle();
        client.leave();
        node.rest();
        assertThat(other.heard()).containsExactly("OK");
        assertThat(node.shard.rows().overlayBytes()).isZero();
    }

    @Test
    void whatCannotBeReadIsAnErrorAndTheNextRequestRuns() {
        node.store.failWhen(what -> what.equals("fetch"));
        client.say("GET a").say("EXISTS a");
        node.settle();
        assertThat(client.heard()).containsExactly("ERR cannot read the data: input/output error", "1");
    }

    @Test
    void anExecThatCannotReadRunsNothingAndEndsItsTransaction() {
        node.store.failWhen(what -> what.equals("fetch"));
        client.say("MULTI")
                .say("SET b 2")
                .say("GET a")
                .say("EXEC")
                .say("EXISTS b")
                .say("EXEC");
        node.settle();
        assertThat(client.heard())
                .containsExactly(
                        "OK",
                        "QUEUED",
                        "QUEUED",
                        "ERR cannot read the data: input/output error",
                        "0",
                        "ERR EXEC without MULTI");
    }

    @Test
    void anExecThatCannotReadForgetsWhatWasWatched() {
        client.say("WATCH a");
        node.settle();
        node.store.failWhen(what -> what.equals("fetch"));
        client.say("MULTI").say("GET a").say("EXEC");
        node.settle();
        node.store.failWhen(_ -> false);
        other.say("SET a 2");
        node.settle();
        client.say("MULTI").say("GET a").say("EXEC");
        node.settle();
        assertThat(client.lastHeard()).isEqualTo("[2]");
    }

    @Test
    void aParkedRequestIsToldThatNothingWasWrittenWhenTheShardStops() {
        client.say("INCR a").say("INCR a");
        node.store.stall();
        other.say("SET b 2");
        node.disk.failWhen(what -> what.startsWith("write"));
        node.settle();
        node.store.letGo();
        node.settle();
        assertThat(client.heard())
                .containsExactly(
                        "CLUSTERDOWN nothing was written, this node has stopped: input/output error",
                        "CLUSTERDOWN this node has stopped: input/output error");
    }
}
