package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Change feeds as they must work on a single node and on a cluster.
@NullMarked
abstract class FeedContract {
    /// More elements than lie in a key's own row.
    private static final int MANY = 300;

    abstract QuorateClient client();

    /// The settings of another node, if there is one.
    abstract ClientSettings otherNode();

    void write(String... lines) {
        Nodes.write(client(), Stream.of(lines).map(FeedContract::request).toList());
    }

    static Request request(String line) {
        List<String> words = List.of(line.split(" ", -1));
        return Request.of(words.getFirst(), words.subList(1, words.size()));
    }

    /// Creates a table with a feed, and returns the query for all that follows.
    ChangeQuery create(String table, String... options) {
        write("TABLE CREATE " + table + " "
                + String.join(
                        " ",
                        Stream.concat(Stream.of("changes=1h"), Stream.of(options))
                                .toList()));
        return fromNow(table);
    }

    ChangeQuery fromNow(String table) {
        return ChangeQuery.of(table)
                .from(client().changePage(ChangeQuery.of(table).from(ChangeQuery.NOW))
                        .cursor());
    }

    /// The events up to now, read through the other node.
    List<ChangeEvent> events(ChangeQuery query) {
        List<ChangeEvent> events = new ArrayList<>();
        try (var other = Nodes.connect(otherNode());
                ChangeReader feed =
                        other.changes(query.until(fromNow(query.table()).from()))) {
            feed.forEach(events::add);
        }
        return events;
    }

    List<String> lines(ChangeQuery query) {
        return events(query).stream().map(FeedContract::line).toList();
    }

    private static String line(ChangeEvent event) {
        return event.kind() + " " + event.keyText() + " " + event.type()
                + (event.value().isNil()
                        ? ""
                        : " " + flat(event.value(), event.type().equals("string")));
    }

    private static String flat(Reply value, boolean isString) {
        return isString ? value.text() : value.toString();
    }

    @Test
    void eachTypeCarriesItsValue() {
        ChangeQuery query = create("kinds");
        write(
                "SET kinds:s v PXAT 99999999999999",
                "HSET kinds:h f 1",
                "SADD kinds:e m",
                "ZADD kinds:z 1.5 m",
                "RPUSH kinds:l a b",
                "XADD kinds:x 1-1 f v",
                "SET other 1");

        Map<String, ChangeEvent> events = new TreeMap<>();
        for (ChangeEvent event : events(query))
            assertThat(events.put(event.type(), event)).isNull();
        assertThat(events).hasSize(6);
        assertThat(events.values()).allMatch(event -> event.kind() == ChangeEvent.Kind.PUT && event.database() == 0);
        assertThat(events.values())
                .filteredOn(event -> event.deadline().isPresent())
                .extracting(event -> event.deadline().orElseThrow().toEpochMilli())
                .containsExactly(99_999_999_999_999L);
        assertThat(events.values().stream()
                        .filter(event -> !event.type().startsWith("st"))
                        .map(event -> event.value().texts()))
                .containsExactly(List.of("f", "1"), List.of("a", "b"), List.of("m"), List.of("m", "1.5"));
        List<Reply> entry = Objects.requireNonNull(events.get("stream"))
                .value()
                .list()
                .getFirst()
                .list();
        assertThat(entry.getFirst().text()).isEqualTo("1-1");
        assertThat(entry.getLast().texts()).containsExactly("f", "v");
    }

    @Test
    void aPipelineGivesEachChangeOfAKeyAndNoneForARefusal() {
        ChangeQuery query = create("piped");
        write("INCR piped:n", "INCR piped:n", "SETNX piped:n 7", "INCR piped:n", "DEL piped:n", "DEL piped:n");

        assertThat(lines(query))
                .containsExactly(
                        "PUT piped:n string 1", "PUT piped:n string 2", "PUT piped:n string 3", "DEL piped:n string");
        assertThat(events(query)).extracting(ChangeEvent::stamp).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aLargeHashIsPatchedAndALargeListIsOnlyNamed() {
        ChangeQuery query = create("large");
        String words = IntStream.range(0, 2 * MANY).mapToObj(i -> " w" + i).collect(Collectors.joining());
        write("HSET large:h" + words, "HSET large:h w0 new", "HDEL large:h w2");
        write("RPUSH large:l" + words, "LPOP large:l");

        List<ChangeEvent> events = events(query);
        assertThat(events)
                .extracting(event -> event.kind().name())
                .containsExactly("PUT", "PATCH", "PATCH", "PUT", "CHANGED");
        assertThat(events.get(0).value().list()).hasSize(2 * MANY);
        assertThat(events.get(1).value().texts()).containsExactly("w0", "new");
        assertThat(events.get(2).removed()).extracting(Reply::text).containsExactly("w2");
    }

    @Test
    void aValueThatComesFromAnotherKeyIsInItsEvent() {
        create("moved");
        // More elements than one turn copies.
        String words = IntStream.range(0, 2_400).mapToObj(i -> " " + i).collect(Collectors.joining());
        write("HSET moved:{h}1" + words, "RPUSH moved:{l}1" + words, "SADD moved:{e}1" + words);
        write("ZADD moved:{z}1" + words, "SET moved:{s}1 " + "s".repeat(7_000), "APPEND moved:{s}1 s");
        write(IntStream.rangeClosed(1, 2_400)
                .mapToObj(i -> "XADD moved:{x}1 " + i + " f v")
                .toArray(String[]::new));
        for (String tag : List.of("h", "l", "e", "z", "s", "x")) {
            String key = "moved:{" + tag + "}";
            ChangeQuery query = fromNow("moved");
            write("RENAME " + key + "1 " + key + "2");
            write("COPY " + key + "2 moved:copy REPLACE");
            write("RENAME moved:copy moved:" + tag);
            byte[] dump = client().read("DUMP", key + 2).bytes();
            client().write("RESTORE", key + 3, 0, dump).orThrow();
            write("MOVE " + key + "3 1");

            assertThat(sizes(query)).hasSize(5).containsOnly(tag.equals("s") ? "PUT 7001" : "PUT 2400");
        }
        ChangeQuery query = fromNow("moved");
        for (String line : List.of(
                "SUNIONSTORE moved:to moved:e moved:{e}2",
                "SINTERSTORE moved:to moved:e moved:{e}2",
                "ZUNIONSTORE moved:to 1 moved:e",
                "SORT moved:l STORE moved:to",
                "ZRANGESTORE moved:to moved:z 0 -1")) write(line);
        assertThat(sizes(query)).containsExactly("PUT 2400", "PUT 2400", "PUT 4800", "PUT 2400", "PUT 2400");
    }

    /// The kind and the size of the value, for each event but the deletions.
    private List<String> sizes(ChangeQuery query) {
        return events(query).stream()
                .filter(event -> event.kind() != ChangeEvent.Kind.DEL)
                .map(event -> event.kind() + " "
                        + (event.value().isNil()
                                ? 0
                                : event.type().equals("string")
                                        ? event.value().bytes().length
                                        : event.value().list().size()))
                .toList();
    }

    @Test
    void theExpiryTimesOfFieldsAreInTheEvents() {
        create("timed");
        String words = IntStream.range(0, 2 * MANY).mapToObj(i -> " w" + i).collect(Collectors.joining());
        write("HSET timed:small a 1 b 2 c 3", "HSET timed:large" + words);
        ChangeQuery query = fromNow("timed");
        for (String line : List.of(
                "HPEXPIREAT timed:small 9000000000002 FIELDS 1 a",
                "HPEXPIREAT timed:small 9000000000001 FIELDS 1 c",
                "HPERSIST timed:small FIELDS 2 a c",
                "HPEXPIREAT timed:large 9000000000003 FIELDS 2 w0 w2",
                "HSET timed:large w0 new",
                "RENAME timed:large timed:other")) write(line);

        assertThat(events(query))
                .extracting(event -> event.kind()
                        + event.fieldDeadlines().stream()
                                .map(part -> part.isNil() ? " nil" : " " + part.text())
                                .collect(Collectors.joining()))
                .containsExactly(
                        "PUT a 9000000000002",
                        "PUT a 9000000000002 c 9000000000001",
                        "PUT",
                        "PATCH w0 9000000000003 w2 9000000000003",
                        "PATCH w0 nil",
                        "DEL",
                        "PUT w2 9000000000003");
    }

    @Test
    void aTransactionHasOneStampAndIsCompleteOnlyAsAWhole() {
        ChangeQuery query = create("whole");
        Nodes.applied(() -> client().transaction(IntStream.range(0, 10)
                .mapToObj(i -> Request.of("INCR", "whole:" + i % 5))
                .toList()));

        List<ChangeEvent> events = events(query);
        assertThat(events).extracting(event -> event.value().text()).containsExactly("2", "2", "2", "2", "2");
        assertThat(events)
                .extracting(ChangeEvent::stamp)
                .containsOnly(events.getFirst().stamp());
        assertThat(client().changePage(query.inPagesOf(3)).complete())
                .isLessThan(events.getFirst().stamp());
        assertThat(lines(query.inPagesOf(2))).isEqualTo(lines(query));
    }

    @Test
    void patternsAndSlotsChooseKeys() {
        ChangeQuery query = create("some");
        write(IntStream.range(0, 40).mapToObj(i -> "SET some:" + i + " v").toArray(String[]::new));

        assertThat(lines(query.matching("some:1?"))).hasSize(10);
        List<String> halves = new ArrayList<>(lines(query.inSlots(0, 8_191)));
        assertThat(halves).hasSizeBetween(1, 39);
        halves.addAll(lines(query.inSlots(8_192, ChangeQuery.SLOTS - 1)));
        assertThat(halves).containsExactlyInAnyOrderElementsOf(lines(query));
    }

    @Test
    @Timeout(60)
    void aWaitingReaderLearnsOfAnExpiry() {
        try (ChangeReader feed = client().changes(create("brief").from(ChangeQuery.NOW))) {
            write("SET brief:k v PX 50");
            Iterator<ChangeEvent> events = feed.iterator();
            assertThat(line(events.next())).isEqualTo("PUT brief:k string v");
            assertThat(line(events.next())).isEqualTo("EXPIRED brief:k string");
        }
    }

    @Test
    @Timeout(60)
    void anEvictionIsAnEvent() {
        try (ChangeReader feed = client().changes(create("cached", "max-bytes=1mib", "evict=lru"))) {
            write(IntStream.range(0, 400)
                    .mapToObj(i -> "SET cached:" + i + " " + "v".repeat(4_000))
                    .toArray(String[]::new));
            Iterator<ChangeEvent> events = feed.iterator();
            ChangeEvent event = events.next();
            while (event.kind() == ChangeEvent.Kind.PUT) event = events.next();
            assertThat(event.kind()).isEqualTo(ChangeEvent.Kind.EVICTED);
        }
    }

    @Test
    void aFeedThatBeginsAnewLosesItsCursors() {
        ChangeQuery query = create("anew");
        write("TABLE ALTER anew changes=off");
        assertLost(query);
        write("SET anew:missed v");
        write("TABLE ALTER anew changes=1h");
        assertLost(query);
        write("SET anew:seen v");
        assertThat(lines(ChangeQuery.of("anew"))).containsExactly("PUT anew:seen string v");
    }

    private void assertLost(ChangeQuery query) {
        assertThatThrownBy(() -> client().changePage(query))
                .isInstanceOfSatisfying(
                        QuorateException.class,
                        failed -> assertThat(failed.isCursorLost())
                                .as(failed.getMessage())
                                .isTrue());
    }

    @Test
    void aBadRequestGetsItsCause() {
        String cursor = create("asked").from();
        create("second");
        write("TABLE CREATE unfed");
        Map<String, String> causes = new TreeMap<>(Map.of(
                "unfed NOW",
                "changes=",
                "missing NOW",
                "missing",
                "asked 0",
                "invalid cursor",
                "asked " + new StringBuilder(cursor).reverse(),
                "invalid cursor",
                "second " + cursor,
                "another table",
                "asked NOW COUNT 0",
                "at least 1",
                "asked NOW BLOCK -1",
                "negative",
                "asked NOW SLOTS 5 4",
                "SLOTS",
                "asked OLDEST UNTIL NOW",
                "needs a cursor",
                "asked NOW MATCH",
                "syntax"));
        causes.forEach((words, cause) -> assertThatThrownBy(() -> client().read(request("CHANGES " + words)))
                .as(words)
                .hasMessageContaining(cause));
    }

    @Test
    void aUserReadsOnlyWithinItsRights() {
        ChangeQuery query = create("guarded");
        write(
                "SET guarded:open:1 v",
                "SET guarded:secret v",
                "ACL SETUSER partial on >pw +@all ~guarded:open:*",
                "ACL SETUSER entire on >pw +@read +@connection %R~guarded:*");

        try (var partial = Nodes.connect(otherNode().withLogin("partial", "pw"));
                var entire = Nodes.connect(otherNode().withLogin("entire", "pw"))) {
            assertThatThrownBy(() -> partial.changePage(query)).hasMessageContaining("NOPERM");
            assertThat(entire.changePage(query).events()).hasSize(2);
        }
    }
}
