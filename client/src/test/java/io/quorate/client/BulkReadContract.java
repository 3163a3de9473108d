package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Bulk reads as they must work on a single node and on a cluster.
@NullMarked
abstract class BulkReadContract {
    static final ReadOptions SMALL_PAGES = ReadOptions.ALL.withPageKeys(7);

    abstract QuorateClient client();

    /// The settings of another node, if there is one.
    abstract ClientSettings otherNode();

    void write(Request... requests) {
        Nodes.write(client(), List.of(requests));
    }

    /// Writes hashes with the fields `n` and `parity`, and returns their rows as [#text].
    List<String> fill(String prefix, int count) {
        Nodes.write(
                client(),
                IntStream.range(0, count)
                        .mapToObj(i -> Request.of("HSET", prefix + i, "n", i, "parity", i % 2))
                        .toList());
        return IntStream.range(0, count)
                .mapToObj(i -> prefix + i + " {n=" + i + ", parity=" + i % 2 + "}")
                .toList();
    }

    static String text(Row row) {
        return row.keyText() + " "
                + switch (row) {
                    case Row.Hash hash -> new TreeMap<>(hash.fields().texts()).toString();
                    case Row.Text text -> new String(text.value(), UTF_8);
                    case Row.Entry entry -> entry.id() + " " + entry.fields().texts();
                    case Row.Other other -> other.type();
                };
    }

    static List<String> read(QuorateClient client, ReadPlan plan, ReadOptions options) {
        List<String> rows = new ArrayList<>();
        for (Split split : plan.splits()) {
            try (SplitReader reader = client.open(split, options)) {
                reader.forEachRemaining(row -> rows.add(text(row)));
            }
        }
        return rows;
    }

    List<String> read(Selection selection, ReadOptions options) {
        return read(client(), client().plan(selection, 1), options);
    }

    long count(Selection selection, ReadOptions options, ToLongFunction<RowCounts> kind) {
        return client().plan(selection, 1).splits().stream()
                .map(split -> client().count(split, options))
                .mapToLong(kind)
                .sum();
    }

    static Request hash(String key, int fieldCount) {
        List<Object> arguments = new ArrayList<>(List.of(key));
        for (int i = 0; i < fieldCount; i++) arguments.addAll(List.of("f" + i, "v" + i));
        return Request.of("HSET", arguments);
    }

    static String hashText(String key, int fieldCount) {
        Map<String, String> fields = new TreeMap<>();
        for (int i = 0; i < fieldCount; i++) fields.put("f" + i, "v" + i);
        return key + " " + fields;
    }

    @Test
    void eachKeyOfATableIsReadOnceAndNoOther() throws Exception {
        client().tables().create("orders").orThrow();
        List<String> rows = fill("orders:", 300);
        write(Request.of("SET", "orders", "no colon"), Request.of("SET", "orders2:1", "of default"));

        ReadPlan plan = copied(client().plan(Selection.table("orders"), 4));
        try (var other = QuorateClient.connect(otherNode())) {
            assertThat(read(other, plan, SMALL_PAGES)).containsExactlyInAnyOrderElementsOf(rows);
        }
        assertThat(read(Selection.table("default").matching("ord*"), ReadOptions.ALL))
                .containsExactlyInAnyOrder("orders no colon", "orders2:1 of default");
        assertThat(read(Selection.keys("orders*"), ReadOptions.ALL)).hasSize(302);
        assertThat(read(Selection.table("orders").matching("orders:29?"), ReadOptions.ALL))
                .hasSize(10);
    }

    private static ReadPlan copied(ReadPlan plan) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(plan);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return (ReadPlan) in.readObject();
        }
    }

    @Test
    void everyTypeAndSizeOfValueIsReturnedOrReported() {
        String large = "x".repeat(100_000);
        List<String> expected = new ArrayList<>(List.of(
                "kinds:text a",
                "kinds:empty ",
                "kinds:large " + large,
                "kinds:list list",
                "kinds:timed {kept=2}",
                "kinds:wide {f=" + "y".repeat(300) + "}",
                hashText("kinds:hash", 600)));
        List<Request> requests = new ArrayList<>(List.of(
                Request.of("SET", "kinds:text", "a", "EX", 10_000),
                Request.of("SET", "kinds:empty", ""),
                Request.of("SET", "kinds:large", large),
                Request.of("SET", "kinds:expired", "a", "PXAT", 1),
                Request.of("RPUSH", "kinds:list", "a"),
                Request.of("HSET", "kinds:wide", "f", "y".repeat(300)),
                Request.of("HSET", "kinds:timed", "kept", 2),
                Request.of("HEXPIRE", "kinds:timed", 10_000, "FIELDS", 1, "kept"),
                hash("kinds:hash", 600)));
        for (int i = 1; i <= 500; i++) {
            requests.add(Request.of("XADD", "kinds:stream", i + "-0", "f1", "v" + i));
            expected.add("kinds:stream " + i + "-0 {f1=v" + i + "}");
        }
        Nodes.write(client(), requests);

        Selection kinds = Selection.keys("kinds:*");
        assertThat(read(kinds, ReadOptions.ALL)).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(read(
                        Selection.keys("kinds:[hsw]*"),
                        ReadOptions.ALL.withFields(List.of("f2")).where("f1", "v1")))
                .containsExactlyInAnyOrder("kinds:hash {f2=v2}", "kinds:stream 1-0 {}");
        assertThat(read(Selection.keys("kinds:hash"), ReadOptions.ALL.withFields(List.of("none"))))
                .containsExactly("kinds:hash {}");
        List<RowCounts> counts = client().plan(kinds, 1).splits().stream()
                .map(split -> client().count(split, ReadOptions.ALL))
                .toList();
        assertThat(List.<ToLongFunction<RowCounts>>of(
                        RowCounts::hashes, RowCounts::texts, RowCounts::entries, RowCounts::others))
                .map(kind -> counts.stream().mapToLong(kind).sum())
                .containsExactly(3L, 3L, 500L, 1L);
    }

    @Test
    void aNameThatARowLacksStandsForItsOtherCases() {
        write(
                Request.of("HSET", "{case}:exact", "Größe", "1", "größe", "2", "other", "x"),
                Request.of("HSET", "{case}:small", "größe", "1", "other", "x"),
                Request.of("HSET", "{case}:two", "GRÖßE", "2", "größe", "3"),
                Request.of("HSET", "{case}:none", "größer", "1"),
                hash("{case}:large", 300),
                Request.of("HSET", "{case}:large", "gRÖße", "1"),
                Request.of("XADD", "{case}:stream", "1-1", "größe", "1", "other", "x"));
        Selection selection = Selection.keys("{case}:*");
        ReadOptions sizes = ReadOptions.ALL.inAnyCase().withFields(List.of("Größe"));

        assertThat(read(selection, sizes))
                .containsExactlyInAnyOrder(
                        "{case}:exact {Größe=1}",
                        "{case}:small {größe=1}",
                        "{case}:two {GRÖßE=2, größe=3}",
                        "{case}:none {}",
                        "{case}:large {gRÖße=1}",
                        "{case}:stream 1-1 {größe=1}");
        assertThat(read(selection, sizes.where("Größe", "2"))).containsExactly("{case}:two {GRÖßE=2, größe=3}");
        assertThat(count(selection, sizes.where("Größe", "1"), RowCounts::total))
                .isEqualTo(4);
        assertThat(count(selection, sizes.where("OTHER", "x"), RowCounts::total))
                .isEqualTo(3);
    }

    @Test
    void fieldsAreChosenAndComparedByTheNode() {
        fill("{chosen}:", 10);
        Selection selection = Selection.keys("{chosen}:*");
        ReadOptions odd = SMALL_PAGES.where("parity", "1");

        assertThat(client().plan(selection, 8).splits())
                .singleElement()
                .matches(split -> split.firstSlot() == split.lastSlot());
        assertThat(read(selection, odd.where("n", "3").withFields(List.of("absent", "n"))))
                .containsExactly("{chosen}:3 {n=3}");
        assertThat(count(selection, odd, RowCounts::total)).isEqualTo(5);

        Split all = client().plan(selection, 1).splits().getFirst();
        var narrower = new Split(
                Selection.keys("*:4"),
                all.partition(),
                all.firstSlot(),
                all.lastSlot(),
                all.token(),
                -1,
                all.copies(),
                all.level());
        assertThat(read(client(), new ReadPlan(List.of(narrower)), SMALL_PAGES))
                .containsExactly("{chosen}:4 {n=4, parity=0}");
    }

    @Test
    void pagesAreBoundedInBytesAndLoseNothing() {
        String value = "v".repeat(50_000);
        Nodes.write(
                client(),
                IntStream.range(0, 20)
                        .mapToObj(i -> Request.of("SET", "{fat}" + i, value))
                        .toList());
        ReadPlan plan = client().plan(Selection.keys("{fat}*"), 1);

        Reply first = client().read("BULK", "READ", plan.splits().getFirst().token(), 0, "COUNT", 100_000);
        assertThat(first.list().get(1).bytes().length).isLessThan(320 * 1024);
        assertThat(read(client(), plan, ReadOptions.ALL)).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void aTableThatIsDroppedDuringAReadEndsItWithAnErrorEvenIfItIsCreatedAgain() {
        client().tables().create("dropped").orThrow();
        fill("dropped:{a}", 50);
        Split split = client().plan(Selection.keys("dropped:{a}*"), 1).splits().getFirst();

        try (SplitReader reader = client().open(split, SMALL_PAGES)) {
            assertThat(reader.next().keyText()).startsWith("dropped:");
            client().tables().dropWithKeys("dropped").orThrow();
            client().tables().create("dropped").orThrow();
            assertThatThrownBy(() -> reader.forEachRemaining(_ -> {})).hasMessageContaining("dropped or altered");
        }
    }

    @Test
    void aTableThatIsCreatedDuringAReadDoesNotDisturbIt() {
        List<String> rows = fill("calm-", 20);
        ReadPlan plan = client().plan(Selection.table("default").matching("calm*"), 1);
        client().tables().create("calm").orThrow();
        write(Request.of("SET", "calm:1", "of the new table"));

        assertThat(read(client(), plan, ReadOptions.ALL)).containsExactlyInAnyOrderElementsOf(rows);
    }

    @Test
    void malformedRequestsAreRefusedWithTheCause() {
        String token = client().plan(Selection.keys("*"), 1).splits().getFirst().token();

        assertThatThrownBy(() -> client().plan(Selection.table("nowhere"), 1)).hasMessageContaining("no table");
        assertThatThrownBy(() -> client().read("BULK", "PLAN", "MATCH")).hasMessage("ERR syntax error");
        assertThatThrownBy(() -> client().read("BULK", "READ", "AQ", 0)).hasMessageContaining("invalid token");
        assertThatThrownBy(() -> client().read("BULK", "READ", token, "zz")).hasMessageContaining("invalid cursor");
        assertThatThrownBy(() -> client().read("BULK", "READ", token, 0, "SLOTS", 5, 4))
                .hasMessageContaining("the last slot is '4'");
    }
}
