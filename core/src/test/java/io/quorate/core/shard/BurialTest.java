package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Collections that are deleted or replaced at once, while their elements are deleted later.
class BurialTest {
    /// Elements of a large collection. One step of the sweep deletes fewer, and a head row holds fewer.
    private static final int ELEMENTS = 300;

    private final Node node = Node.serving();

    private static String large(String command) {
        var words = new StringBuilder(command);
        for (int i = 0; i < ELEMENTS; i++) words.append(" element").append(i);
        return words.toString();
    }

    /// Number of element rows and buried generations in the store.
    private static int rowCount(Node node) {
        var scan = new Scan(
                RowKey.startOf(RowKey.ELEMENT_SPACE), RowKey.startOf(RowKey.BURIED_SPACE + 1), 10_000, Scan.KEYS);
        Page page = Objects.requireNonNull(node.store.look(0, scan));
        return page.rows().size();
    }

    @Test
    void theElementsOfADeletedCollectionGo() {
        node.given(large("RPUSH list"), large("SADD other"));
        node.rest();
        assertThat(rowCount(node)).isEqualTo(2 * ELEMENTS);
        node.given("DEL list");
        node.rest();
        assertThat(rowCount(node)).isEqualTo(ELEMENTS);
        assertThat(node.connect().say("SCARD other").heard()).containsExactly("" + ELEMENTS);
    }

    @Test
    void whatTakesThePlaceOfACollectionKeepsNothingOfIt() {
        node.given(large("SADD set"), "SET set 1", "DEL set", "SADD set new");
        node.rest();
        assertThat(rowCount(node)).isZero();
        assertThat(node.connect().say("SCARD set").heard()).containsExactly("1");
    }

    /// A command does not fetch rows of a generation that it has created itself, because nothing else can write
    /// there.
    @Test
    void aCollectionThatGetsRowsOfItsOwnWaitsForNoneOfThem() {
        node.store.isWarm = false;
        var scores = new StringBuilder("ZADD ranking");
        for (int i = 0; i < ELEMENTS; i++) scores.append(" 1 member").append(i);
        node.given(scores.toString());
        node.settle();
        assertThat(rowCountOf(node, "ranking")).isEqualTo("" + ELEMENTS);
    }

    private static String rowCountOf(Node node, String key) {
        Node.Session session = node.connect().say("ZCARD " + key);
        node.settle();
        return session.lastHeard();
    }

    @Test
    void theMembersThatASortedSetHasLostInCutsGoAndThoseThatReturnStay() {
        var scores = new StringBuilder("ZADD z");
        for (int i = 0; i < ELEMENTS; i++)
            scores.append(' ').append(i).append(" m").append(i);
        node.given(scores.toString());
        node.rest();
        int before = rowCount(node);

        node.given("ZREMRANGEBYSCORE z 10 59", "ZADD z 20 m20 70 m21 30 new", "ZREMRANGEBYSCORE z 60 109");
        Node restarted = node.afterPowerCut().start();
        restarted.rest();

        assertThat(rowCount(restarted)).isEqualTo(before - 2 * 98);
        assertThat(restarted
                        .connect()
                        .say("ZSCORE z m20")
                        .say("ZSCORE z m21")
                        .say("ZRANK z new")
                        .say("ZCARD z")
                        .heard())
                .containsExactly("20.0", "nil", "11", "202");
    }

    @Test
    void theEntriesOfADeletedConsumerGoAndThoseOfOthersStay() {
        for (int i = 1; i <= ELEMENTS; i++) node.given("XADD s " + i + " f v");
        node.given("XGROUP CREATE s g 0", "XREADGROUP GROUP g a COUNT 2 STREAMS s >");
        node.given("XREADGROUP GROUP g z COUNT 1 STREAMS s >");
        node.rest();
        int before = rowCount(node);
        String pending = node.connect().say("XPENDING s g").lastHeard();
        node.given("XREADGROUP GROUP g m STREAMS s >");

        Node.Session client = node.connect().say("XGROUP DELCONSUMER s g m");
        node.rest();

        assertThat(rowCount(node)).isEqualTo(before);
        client.say("XPENDING s g").say("XACK s g 1 3 4");
        node.rest();
        assertThat(client.heard()).containsExactly("" + (ELEMENTS - 3), pending, "2");
    }

    @Test
    void aCollectionThatWasRenamedStays() {
        node.given(large("SADD {a}1"), "RENAME {a}1 {a}2");
        node.rest();
        assertThat(rowCount(node)).isEqualTo(ELEMENTS);
        assertThat(node.connect().say("SCARD {a}2").heard()).containsExactly("" + ELEMENTS);
    }

    @Test
    void aCollectionInAnotherSlotThanItsKeyGoesWithThatKey() {
        node.given(large("SADD a"), large("SADD b"), "RENAME a c", "RENAME b d", "SADD c new");
        node.rest();
        assertThat(rowCount(node)).isEqualTo(2 * ELEMENTS + 1);
        node.given("RENAME d c");
        node.rest();
        assertThat(rowCount(node)).isEqualTo(ELEMENTS);
        Node restarted = node.afterPowerCut().start();
        restarted.given("DEL c");
        restarted.rest();
        assertThat(rowCount(restarted)).isZero();
    }

    @Test
    void whatWasBuriedBeforeACrashGoesAfterIt() {
        node.given(large("RPUSH list"), "DEL list");
        Node restarted = node.afterPowerCut().start();
        restarted.rest();
        assertThat(rowCount(restarted)).isZero();
    }

    private static String[] added(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> "XADD events " + i + " name value")
                .toArray(String[]::new);
    }

    /// Whole nodes of a stream are buried as a range of a generation that lives on.
    @Test
    void theEntriesThatAStreamHasLostGo() {
        for (int from = 1; from <= ELEMENTS; from += 100) node.given(added(from, from + 100));
        assertThat(node.connect().say("XLEN events").heard()).containsExactly("" + ELEMENTS);
        node.given("XTRIM events MAXLEN 50");
        node.given(added(ELEMENTS + 1, ELEMENTS + 11));
        node.rest();
        int closedNodes = 1;
        assertThat(rowCount(node)).isEqualTo(50 + 10 + 2 * closedNodes);
        assertThat(node.connect().say("XLEN events").heard()).containsExactly("60");
        node.given("XTRIM events MAXLEN 0");
        node.rest();
        assertThat(rowCount(node)).isZero();
    }

    @Test
    void anEntryWithAnIdThatWasBuriedStays() {
        node.given("XADD events 5 name value", "XTRIM events MAXLEN 0", "XSETID events 1", "XADD events 5 name new");
        node.rest();
        assertThat(rowCount(node)).isEqualTo(1);
        assertThat(node.connect().say("XLEN events").heard()).containsExactly("1");
    }
}
