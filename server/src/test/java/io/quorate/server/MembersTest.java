package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Adds, replaces and removes nodes of a real cluster while it serves.
class MembersTest {
    private static final int KEYS = 200;

    @TempDir
    private Path folder;

    /// The reply of a node; a request that certainly had no effect is repeated.
    private static String ask(QuorateCluster cluster, int node, String request) throws IOException {
        while (true) {
            String reply = RunningNode.talk(cluster.port(node), request + "\r\nQUIT\r\n");
            if (!reply.contains("-TRYAGAIN")) return reply.substring(0, reply.length() - "+OK\r\n".length());
        }
    }

    private static String ofAllKeys(String before, String after) {
        return IntStream.range(0, KEYS).mapToObj(i -> before + i + after).collect(Collectors.joining("\r\n"));
    }

    private static void write(QuorateCluster cluster, int node, String value) throws IOException {
        assertThat(ask(cluster, node, ofAllKeys("SET k", " " + value))).isEqualTo("+OK\r\n".repeat(KEYS));
    }

    private static void assertWritten(QuorateCluster cluster, int node, String value) throws IOException {
        assertThat(ask(cluster, node, ofAllKeys("GET k", ""))).isEqualTo(("$1\r\n" + value + "\r\n").repeat(KEYS));
    }

    private static Config report(QuorateCluster cluster, int node) throws IOException {
        String reply = ask(cluster, node, "NODE REPORT");
        return ConfigFactory.parseString(reply.substring(reply.indexOf('\n')));
    }

    private static List<? extends Config> partitions(QuorateCluster cluster, int node) throws IOException {
        return report(cluster, node).getConfigList("partitions");
    }

    private static void awaitInPlace(QuorateCluster cluster, int node) throws IOException {
        await().until(() -> partitions(cluster, node).stream().allMatch(partition -> partition.getBoolean("in-place")));
    }

    private static long heldBy(QuorateCluster cluster, int node, String name) throws IOException {
        return partitions(cluster, node).stream()
                .filter(partition -> partition.getStringList("replicas").contains(name))
                .count();
    }

    @Test
    @Tag("slow")
    void aDeadNodeIsReplacedByAnEmptyOneAndTheOldOneNeverReturns() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            write(cluster, 0, "a");
            cluster.stop(2);
            int added = cluster.join();
            assertThat(heldBy(cluster, added, "n4")).isZero();
            assertWritten(cluster, added, "a"); // from other nodes
            assertThat(ask(cluster, 1, "NODE REPLACE n3 n4")).endsWith("\r\nn4 takes the place of n3\r\n");
            awaitInPlace(cluster, added);
            assertThat(heldBy(cluster, added, "n4")).isEqualTo(64);
            assertThat(ask(cluster, 0, "NODE REPLACE n3 n4")).endsWith("\r\nn4 takes the place of n3\r\n");
            cluster.stop(0);
            assertWritten(cluster, added, "a");
            write(cluster, added, "b");
            cluster.start(0);
        }
    }

    @Test
    @Tag("slow")
    void theOnlyMemberServesAfterARestartThoughASpareIsDown() throws Exception {
        try (var cluster = QuorateCluster.start(1, folder)) {
            write(cluster, 0, "a");
            cluster.stop(cluster.join());
            cluster.stop(0);
            cluster.start(0);
            assertWritten(cluster, 0, "a");
        }
    }

    /// Writes data with a single node, in the folder that becomes that of `n2`.
    private void writeAlone() throws Exception {
        Configuration configuration = Configuration.defaults();
        for (String word : List.of("port=0", "admin-port=-1", "data=" + folder.resolve("n2"))) {
            configuration = Sources.set(configuration, word);
        }
        Node alone = Node.start(configuration);
        RunningNode.talk(alone.port(), ofAllKeys("SET k", " a PX 100000000") + "\r\nQUIT\r\n");
        RunningNode.talk(alone.port(), "TABLE CREATE t durability=buffered\r\nSET t:k a\r\nQUIT\r\n");
        alone.stop();
        assertThat(alone.awaitEnd()).isZero();
    }

    @Test
    @Tag("slow")
    void theDataOfANodeThatStoodAloneBecomeTheClusters() throws Exception {
        writeAlone();
        try (var cluster = QuorateCluster.start(3, folder)) {
            assertWritten(cluster, 0, "a");
            assertThat(ask(cluster, 0, "TABLE LIST")).contains("\r\nt replication=log", "durability=buffered");
            awaitInPlace(cluster, 0);
            cluster.stop(1);
            assertWritten(cluster, 2, "a");
            assertThat(ask(cluster, 2, "PTTL k0")).startsWith(":9");
            assertThat(ask(cluster, 2, "GET t:k")).endsWith("\r\na\r\n");
            write(cluster, 2, "b");
            cluster.start(1);
            assertWritten(cluster, 1, "b");
        }
    }

    @Test
    @Tag("slow")
    void aClusterGrowsAndANodeThatIsRemovedHandsOverAndEnds() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            write(cluster, 0, "a");
            int added = cluster.join();
            assertThat(ask(cluster, 0, "NODE ADD n4")).contains("n4 gets its share, about 1/4 of the data");
            awaitInPlace(cluster, 0);
            assertThat(heldBy(cluster, 0, "n4")).isBetween(40L, 56L);
            assertThat(ask(cluster, 0, "NODE REMOVE n1")).contains("n1 leaves, its replicas move to the others");
            cluster.awaitEnd(0);
            assertThat(heldBy(cluster, added, "n1")).isZero();
            assertWritten(cluster, 1, "a");
            assertThat(ask(cluster, 1, "NODE REMOVE n9")).startsWith("-ERR no node of this cluster is named n9");
            cluster.stop(2);
            await().until(() -> report(cluster, 1).toString().contains("suspect"));
            assertThat(ask(cluster, 1, "NODE REMOVE n2")).startsWith("-ERR some keys then lie on");
        }
    }

    @Test
    @Tag("faults")
    void aNodeWithAnEmptyFolderIsRebuiltOrOneCommandIsNamed() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder, _ -> List.of("initial-partitions=8"))) {
            write(cluster, 0, "a");
            cluster.stop(2);
            Files.move(folder.resolve("n3"), folder.resolve("lost"));
            cluster.start(2);
            awaitInPlace(cluster, 2);
            assertThat(heldBy(cluster, 2, "n3"))
                    .isEqualTo(partitions(cluster, 2).size());
            await().until(() -> report(cluster, 0).getStringList("alarms").isEmpty());

            assertThat(ask(cluster, 0, "TABLE CREATE pair n=2")).isEqualTo("+OK\r\n");
            cluster.stop(2);
            Files.move(folder.resolve("n3"), folder.resolve("lost-again"));
            cluster.begin(2);
            await().until(() -> report(cluster, 0).getStringList("alarms").stream()
                    .anyMatch(alarm -> alarm.matches("n3 has returned.*`quorate node remove n3 --force`.*")));
            assertThat(ask(cluster, 0, "NODE REMOVE n3 FORCE")).doesNotStartWith("-");
            await().until(() -> report(cluster, 0).getConfigList("members").stream()
                            .filter(member -> member.getString("state").equals("member"))
                            .count()
                    >= 3);
            awaitInPlace(cluster, 0);
            assertWritten(cluster, 0, "a");
        }
    }
}
