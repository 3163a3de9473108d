package io.quorate.cli.cluster;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tables without leaders on real nodes: cut networks and killed processes.
@Execution(ExecutionMode.CONCURRENT)
class LeaderlessFaultsTest {
    private static final int NODES = 3;
    private static final int KEYS = 100;
    private static final int ANSWER_MILLIS = 20_000;

    @TempDir
    private Path folder;

    private static Object ask(ClusterProcesses cluster, int node, String... request) throws IOException {
        try (var client = new RespClient(cluster.address(node), ANSWER_MILLIS)) {
            return String.valueOf(client.ask(request));
        }
    }

    /// Asks until the reply is the expected one.
    private static void awaitReply(ClusterProcesses cluster, int node, Object expected, String... request)
            throws IOException {
        await().untilAsserted(() -> assertThat(ask(cluster, node, request))
                .as(() -> List.of(request) + " through node " + node + "\n" + cluster.output())
                .isEqualTo(expected));
    }

    /// Asks until a node has the values of both sides: each table becomes equal in its own time.
    private static void awaitSiblings(ClusterProcesses cluster, int node, String key) throws IOException {
        await().untilAsserted(() ->
                assertThat(ask(cluster, node, "SIBLINGS", key)).asString().contains("of0", "of1"));
    }

    @Test
    @Tag("slow")
    void bothSidesOfACutTakeWritesAndBecomeEqual() throws Exception {
        try (var hosts = Privileged.open(() -> Hosts.open(NODES));
                var cluster = ClusterProcesses.start(sites(hosts), folder, ClusterProcesses.BRIEF)) {
            awaitReply(
                    cluster, 0, "OK", "TABLE", "CREATE", "likes", "replication=quorum", "r=1", "w=1", "conflict=crdt");
            awaitReply(cluster, 0, "OK", "TABLE", "CREATE", "carts", "AS", "available");
            for (int other = 1; other < NODES; other++) {
                hosts.lose(0, other, 1);
                hosts.lose(other, 0, 1);
            }
            for (int key = 0; key < KEYS; key++) {
                for (int node = 0; node < 2; node++) {
                    assertThat(ask(cluster, node, "INCR", "likes:" + key)).isEqualTo("1");
                    assertThat(ask(cluster, node, "SET", "carts:" + key, "of" + node))
                            .isEqualTo("OK");
                    assertThat(ask(cluster, node, "SADD", "likes:set", "both" + key, "of" + node + "." + key))
                            .isEqualTo("2");
                }
                if (key % 2 == 0) {
                    assertThat(ask(cluster, 0, "SREM", "likes:set", "both" + key, "of0." + key))
                            .isEqualTo("2");
                }
            }
            long endedNanos = System.nanoTime();
            for (int other = 1; other < NODES; other++) {
                hosts.lose(0, other, 0);
                hosts.lose(other, 0, 0);
            }
            for (int node = 0; node < NODES; node++) {
                for (int key = 0; key < KEYS; key++) {
                    awaitReply(cluster, node, "2", "AT", "one", "GET", "likes:" + key);
                    awaitSiblings(cluster, node, "carts:" + key);
                }
                // The other side had not seen the members that one side has removed.
                awaitReply(cluster, node, "" + (2 * KEYS + KEYS / 2), "AT", "one", "SCARD", "likes:set");
            }
            checkStores(cluster, endedNanos, "likes", "carts");
        }
    }

    @Test
    @Tag("faults")
    void acknowledgedWritesSurviveKilledNodes() throws Exception {
        try (var cluster = ClusterProcesses.start(NODES, folder)) {
            awaitReply(cluster, 0, "OK", "TABLE", "CREATE", "device", "replication=quorum", "conflict=lww");
            awaitReply(
                    cluster, 0, "OK", "TABLE", "CREATE", "likes", "replication=quorum", "r=1", "w=1", "conflict=crdt");
            Map<String, String> written = new TreeMap<>();
            for (int round = 0; round < 2 * NODES; round++) {
                int killed = round % NODES;
                cluster.kill(killed);
                for (int key = 0; key < KEYS; key++) {
                    write(cluster, (killed + 1) % NODES, key, round, written);
                    ask(cluster, (killed + 2) % NODES, "INCR", "likes:" + key); // whether it counts or not
                }
                cluster.launch(killed);
                cluster.awaitReady(killed);
            }
            long endedNanos = System.nanoTime();
            for (int node = 0; node < NODES; node++) {
                for (var key : written.entrySet()) awaitReply(cluster, node, key.getValue(), "GET", key.getKey());
            }
            checkStores(cluster, endedNanos, "device", "likes");
        }
    }

    /// Waits until the replicas say that they are equal, stops them, and compares what they have on disk.
    ///
    /// @param endedNanos time of the last write
    private void checkStores(ClusterProcesses cluster, long endedNanos, String... tables) throws Exception {
        for (int node = 0; node < NODES; node++) {
            for (String table : tables) awaitComparisons(cluster, node, table, endedNanos);
        }
        for (int node = 0; node < NODES; node++) {
            assertThat(ask(cluster, node, "SAVE")).isEqualTo("OK");
        }
        for (int node = 0; node < NODES; node++) cluster.stop(node);
        List<SortedMap<String, String>> stored = StoredTables.read(IntStream.range(0, NODES)
                .mapToObj(node -> folder.resolve(ClusterProcesses.name(node)))
                .toList());
        assertThat(stored.getFirst()).hasSizeGreaterThanOrEqualTo(tables.length * KEYS);
        for (SortedMap<String, String> rows : stored) assertThat(rows).isEqualTo(stored.getFirst());
    }

    /// Waits until a node has compared a table with all other replicas since a time.
    private static void awaitComparisons(ClusterProcesses cluster, int node, String table, long sinceNanos)
            throws IOException {
        var age = Pattern.compile("quorate_table_equal_age_seconds\\{table=\"" + table + "\"} (\\S+)");
        await().untilAsserted(() -> {
            long asked = System.nanoTime();
            Matcher found = age.matcher(cluster.admin(node).get("/metrics").body());
            assertThat(found.find() && Double.parseDouble(found.group(1)) * 1e9 < asked - sinceNanos)
                    .as(() -> "node " + node + " has compared " + table + ": " + cluster.output())
                    .isTrue();
        });
    }

    /// Writes a key until that is acknowledged. The last attempt wins over those whose outcome is uncertain, because it
    /// began after them on the same node.
    private static void write(ClusterProcesses cluster, int node, int key, int round, Map<String, String> written)
            throws IOException {
        String name = "device:" + key;
        for (int attempt = 0; ; attempt++) {
            String value = round + "." + attempt;
            if (!ask(cluster, node, "SET", name, value).equals("OK")) continue;
            written.put(name, value);
            return;
        }
    }

    private List<ClusterProcesses.Site> sites(Hosts hosts) {
        return IntStream.range(0, NODES)
                .mapToObj(node -> new ClusterProcesses.Site(
                        hosts.address(node), hosts.before(node), folder.resolve(ClusterProcesses.name(node))))
                .toList();
    }
}
