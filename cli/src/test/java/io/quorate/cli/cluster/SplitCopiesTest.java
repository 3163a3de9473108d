package io.quorate.cli.cluster;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Ranges that split while nodes are away have all their copies, and outlive their leaders.
@Tag("faults")
class SplitCopiesTest {

    private static final int ROUNDS = Integer.getInteger("rounds", 50);
    private static final Duration STALL = Duration.ofSeconds(3);
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz";

    /// A cluster that takes longer for a step hangs.
    private static final int PATIENCE_MILLIS = 120_000;

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void aLeaderThatIsCutOffSplitsItsRangeWithAllCopies() throws Exception {
        var random = new Random(1);
        try (var hosts = Privileged.open(() -> Hosts.open(5));
                var cluster = start(hosts, 5)) {
            for (int round = 0; round < ROUNDS; round++) {
                String table = "t" + round;
                fill(cluster, table);
                // The controller distrusts these nodes afterwards.
                for (int node :
                        random.ints(0, cluster.size()).distinct().limit(3).toArray()) {
                    cluster.pause(node);
                    Thread.sleep(STALL);
                    cluster.resume(node);
                }
                assertServes(cluster, 0, table);
                int leader = leaderOf(ranges(cluster, 0, table).getFirst());
                try (var client = new RespClient(cluster.address(leader), PATIENCE_MILLIS)) {
                    hosts.isolate(leader);
                    Thread.sleep(random.nextLong(700, 2_700));
                    client.send(List.<String[]>of(new String[] {"TABLE", "SPLIT", table, table + ":m"}));
                    Thread.sleep(300);
                    hosts.heal();
                    assertThat(client.receive()).as(cluster::output).isEqualTo("OK");
                }
                startUntilReady(cluster, killLeaderOfNewRange(cluster, leader, table));
                insist(cluster, 0, "TABLE", "DROP", table, "FORCE");
            }
        }
    }

    @Test
    void aRangeThatIsSplitWithoutANodeOutlivesItsLeaderOnceThatNodeIsReady() throws Exception {
        try (var hosts = Privileged.open(() -> Hosts.open(3));
                var cluster = start(hosts, 3)) {
            fill(cluster, "t");
            cluster.stop(2);
            insist(cluster, 0, "TABLE", "SPLIT", "t", "t:m");
            startUntilReady(cluster, 2);
            killLeaderOfNewRange(cluster, 0, "t");
        }
    }

    /// Checks the copies of both ranges before the kill, and their keys after it.
    ///
    /// @param asked a node that knows of the split
    /// @return the node that was killed
    private static int killLeaderOfNewRange(ClusterProcesses cluster, int asked, String table) throws Exception {
        List<?> ranges = ranges(cluster, asked, table);
        assertThat(ranges).as(table).hasSize(2).allMatch(range -> ((List<?>) field(range, "replicas")).size() >= 3);
        int leader =
                leaderOf(Collections.max(ranges, Comparator.comparing(range -> (String) field(range, "partition"))));
        cluster.kill(leader);
        assertServes(cluster, (leader + 1) % cluster.size(), table);
        return leader;
    }

    private static void fill(ClusterProcesses cluster, String table) throws Exception {
        insist(cluster, 0, "TABLE", "CREATE", table, "partition=range", "n=3");
        for (String letter : LETTERS.split("", LETTERS.length()))
            insist(cluster, 0, "SET", table + ":" + letter, letter);
    }

    private static void assertServes(ClusterProcesses cluster, int node, String table) throws Exception {
        for (String letter : LETTERS.split("", LETTERS.length()))
            assertThat(insist(cluster, node, "GETSET", table + ":" + letter, letter))
                    .as(table)
                    .isEqualTo(letter);
    }

    private static List<?> ranges(ClusterProcesses cluster, int node, String table) throws Exception {
        return (List<?>) insist(cluster, node, "TABLE", "PARTITIONS", table);
    }

    private static Object field(Object range, String name) {
        List<?> pairs = (List<?>) range;
        return pairs.get(pairs.indexOf(name) + 1);
    }

    private static int leaderOf(Object range) {
        return Integer.parseInt(((String) field(range, "leader")).substring(1)) - 1;
    }

    /// Repeats a request while a failover refuses it.
    private static Object insist(ClusterProcesses cluster, int node, String... request) throws Exception {
        try (var client = new RespClient(cluster.address(node), PATIENCE_MILLIS)) {
            return await().until(() -> Objects.requireNonNullElse(client.ask(request), "nil"), reply -> {
                if (!(reply instanceof RespClient.Refused(String why))) return true;
                assertThat(why).matches("(TRYAGAIN|CLUSTERDOWN|NOQUORUM|UNCERTAIN) .*");
                return false;
            });
        }
    }

    private static void startUntilReady(ClusterProcesses cluster, int node) throws Exception {
        cluster.launch(node);
        cluster.awaitReady(node);
        await().untilAsserted(
                        () -> assertThat(cluster.admin(node).get("/readyz").isOk())
                                .as(cluster::output)
                                .isTrue());
    }

    private ClusterProcesses start(Hosts hosts, int count) throws IOException {
        return ClusterProcesses.start(
                IntStream.range(0, count)
                        .mapToObj(node -> new ClusterProcesses.Site(
                                hosts.address(node), hosts.before(node), folder.resolve(ClusterProcesses.name(node))))
                        .toList(),
                folder,
                ClusterProcesses.BRIEF);
    }
}
