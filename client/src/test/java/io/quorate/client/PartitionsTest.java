package io.quorate.client;

import static io.quorate.client.Nodes.applied;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.Node;
import io.quorate.server.QuorateCluster;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Range tables, changes of tables and salt, on a single node and in a cluster.
@Tag("slow")
@NullMarked
class PartitionsTest {
    /// Bytes that are special in the index or in bounds.
    private static final String LETTERS = "\0\1a{}\u00ff";

    private final Random random = new Random(1);
    private final NavigableSet<String> keys = new TreeSet<>();

    @TempDir
    private Path folder;

    @Test
    void aSingleNodeKeepsItsKeysInOrder() throws Exception {
        Configuration configuration = Configuration.defaults();
        for (String setting : List.of("port=0", "admin-port=-1", "data=" + folder))
            configuration = Sources.set(configuration, setting);
        Node node = Node.start(configuration);
        try (var client = QuorateClient.connect("127.0.0.1:" + node.port())) {
            change(client, 300);
            client.tables().create("t", "partition=range", "ADOPT").orThrow();
            compare(client);
            change(client, 300);
            compare(client);
            client.tables().alter("t", "partition=hash").orThrow();
            change(client, 300);
            client.tables().alter("t", "partition=range").orThrow();
            compare(client);
            assertThat(client.write("TABLE", "SPLIT", "t", "t:a")).asString().contains("only a cluster splits");
            salt(client);
        } finally {
            node.stop();
            assertThat(node.awaitEnd()).isZero();
        }
    }

    @Test
    void aClusterKeepsItsKeysThroughSplitsAndChanges() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder, _ -> List.of("initial-partitions=4"));
                var client = QuorateClient.connect("127.0.0.1:" + cluster.port(0))) {
            assertThat(client.read("TABLE", "PARTITIONS", "default").list()).hasSize(4);
            change(client, 300);
            ReadPlan byHash = client.plan(Selection.keys("t:*"), 1);
            applied(() -> client.write("TABLE", "SPLIT", "default", "k"));
            assertThat(read(client, byHash)).containsExactlyInAnyOrderElementsOf(keys);

            client.tables().create("t", "partition=range", "ADOPT").orThrow();
            ReadPlan whole = client.plan(Selection.table("t"), 1);
            for (String bound : List.of("t:a", "t:{", "t:aa"))
                applied(() -> client.write("TABLE", "SPLIT", "t", bound));
            assertThat(client.read("TABLE", "PARTITIONS", "t").list())
                    .extracting(part -> part.get("min").text())
                    .containsExactly("-", "[t:a", "[t:aa", "[t:{");
            assertThat(read(client, whole)).containsExactlyInAnyOrderElementsOf(keys);
            compare(client);

            for (String option : List.of("buckets=3", "n=2")) {
                client.tables().alter("t", option).orThrow();
                change(client, 100);
                compare(client);
            }
            assertThat(client.read("DBSIZE").number()).isEqualTo(keys.size());
            salt(client);
        }
    }

    @Test
    void aSplitSendsClusterClientsOnAndRangesObeyRights() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder, _ -> List.of("initial-partitions=1"));
                var plain = new RespClient(cluster.port(0))) {
            assertThat(plain.call("CONFIG", "SET", "move-rate", "1mib")).isEqualTo("OK");
            List<String> names = IntStream.range(0, 6).mapToObj(i -> "key" + i).toList();
            for (String name : names) plain.call("SET", name, name);
            for (String name : names) plain.call("TABLE", "SPLIT", "default", name);
            for (String name : names)
                assertThat(followed(cluster.directPort(0), name)).isEqualTo(name);

            plain.call("TABLE", "CREATE", "t", "partition=range");
            plain.call("MSET", "t:a1", "1", "t:b1", "2");
            plain.call("ACL", "SETUSER", "reader", "on", ">word", "~t:a*", "+@all");
            plain.call("AUTH", "reader", "word");
            assertThat(plain.call("RANGE", "t", "[t:a", "[t:az")).isEqualTo(List.of("t:a1"));
            assertThat(plain.ask("RANGE", "t", "[t:a", "+")).asString().contains("NOPERM");
        }
    }

    /// Reads a key as a cluster client does, whose map may be outdated.
    private static @Nullable Object followed(int port, String key) throws IOException {
        try (var direct = new RespClient(port)) {
            Object reply = direct.ask("GET", key);
            return reply instanceof RespClient.Refused(String text) && text.startsWith("MOVED ")
                    ? followed(Integer.parseInt(text.substring(text.lastIndexOf(':') + 1)), key)
                    : reply;
        }
    }

    private String anyKey() {
        return random.ints(random.nextInt(5), 0, LETTERS.length())
                .mapToObj(i -> LETTERS.substring(i, i + 1))
                .collect(Collectors.joining("", "t:", ""));
    }

    private static byte[] bytes(String key) {
        return key.getBytes(ISO_8859_1);
    }

    /// The value of a key is its name.
    private void change(QuorateClient client, int count) {
        for (int i = 0; i < count; i++) {
            String key = anyKey();
            if (keys.remove(key)) applied(() -> client.write("DEL", bytes(key), bytes(key)));
            else if (keys.add(key)) applied(() -> client.write("SET", bytes(key), bytes(key)));
        }
    }

    private void compare(QuorateClient client) {
        assertThat(read(client, KeyRange.of("t").withValues())).containsExactlyElementsOf(keys);
        for (int i = 0; i < 20; i++) {
            String from = anyKey();
            String to = anyKey();
            KeyRange range =
                    KeyRange.of("t").from(bytes(from)).before(bytes(to)).withValues();
            NavigableSet<String> wanted = from.compareTo(to) < 0 ? keys.subSet(from, true, to, false) : new TreeSet<>();
            assertThat(read(client, range)).containsExactlyElementsOf(wanted);
            assertThat(read(client, range.reversed())).containsExactlyElementsOf(wanted.descendingSet());
            assertThat(read(client, client.plan(Selection.table("t"), range, 1)))
                    .containsExactlyInAnyOrderElementsOf(wanted);
        }
    }

    private static List<String> read(QuorateClient client, KeyRange range) {
        List<String> found = new ArrayList<>();
        for (RangeReader.Entry entry : client.range(range)) {
            assertThat(entry.value().bytes()).isEqualTo(entry.key());
            found.add(new String(entry.key(), ISO_8859_1));
        }
        return found;
    }

    static List<String> read(QuorateClient client, ReadPlan plan) {
        List<String> found = new ArrayList<>();
        for (Split split : plan.splits()) {
            try (SplitReader rows = client.open(split, ReadOptions.ALL.withPageKeys(7))) {
                rows.forEachRemaining(row -> found.add(new String(row.key(), ISO_8859_1)));
            }
        }
        return found;
    }

    private static void salt(QuorateClient client) {
        client.tables().create("s", "salt=4").orThrow();
        for (int i = 0; i < 20; i++) applied(() -> client.write("COUNTER", "ADD", "s:count", 2));
        assertThat(applied(() -> client.write("INCR", "s:count")).number()).isEqualTo(41);
        assertThat(applied(() -> client.write("SADD", "s:set", "a", "b", "c", "a"))
                        .number())
                .isEqualTo(3);
        assertThat(client.read("SMEMBERS", "s:set").texts()).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(client.read("KEYS", "s:*").texts()).containsExactlyInAnyOrder("s:count", "s:set");
        assertThat(client.read("TABLE", "HOTKEYS", "s")
                        .list()
                        .getFirst()
                        .get("key")
                        .text())
                .isEqualTo("s:count");
        applied(() -> client.write("RPUSH", "names", "count"));
        assertThat(client.read("SORT_RO", "names", "BY", "nosort", "GET", "s:*").texts())
                .containsExactly("41");
        assertThat(client.read("DBSIZE").number())
                .isEqualTo(client.read("KEYS", "*").list().size());
        assertThat(client.write("SWAPDB", 0, 1)).isInstanceOf(Outcome.NotApplied.class);
        assertThat(client.tables().alter("s", "salt=2")).asString().contains("has keys");
        assertThat(applied(() -> client.write("DEL", "s:count", "s:set")).number())
                .isEqualTo(2);
        client.tables().drop("s").orThrow();
    }
}
