package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.server.client.RespClient;
import io.quorate.storage.Backup;
import io.quorate.storage.BackupManifest;
import io.quorate.storage.Restore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tables with few copies, and a node that is lost for good.
@Tag("faults")
@Timeout(600)
class OutageClusterTest {
    private static final int KEYS = 30;
    private static final int REPLY_MILLIS = 120_000;

    @TempDir
    private Path folder;

    private static Object ask(QuorateCluster cluster, String request) throws IOException {
        try (var client = new RespClient(cluster.port(0), REPLY_MILLIS)) {
            client.send(List.<String[]>of(request.split(" ")));
            return Objects.requireNonNullElse(client.receive(), "nil");
        }
    }

    /// Repeats a request, which must be harmless to repeat, until the reply is the awaited one.
    private static Object awaitReply(QuorateCluster cluster, String request, Predicate<Object> isAwaited)
            throws IOException {
        return await().until(() -> ask(cluster, request), isAwaited);
    }

    private static Object served(QuorateCluster cluster, String request) throws IOException {
        return awaitReply(cluster, request, reply -> !(reply instanceof RespClient.Refused));
    }

    private static void create(QuorateCluster cluster, String table, String options) throws IOException {
        assertThat(ask(cluster, "TABLE CREATE " + table + " " + options)).isEqualTo("OK");
        for (int i = 0; i < KEYS; i++) served(cluster, "SET " + table + ":" + i + " v");
    }

    private static int count(QuorateCluster cluster, String table) throws IOException {
        return ((List<?>) served(cluster, "KEYS " + table + ":*")).size();
    }

    private static void loseThird(QuorateCluster cluster) throws IOException {
        cluster.stop(2);
        awaitReply(cluster, "NODE REPORT", report -> report.toString().contains("suspect"));
    }

    private static boolean isInPlace(Object report) {
        Config said = ConfigFactory.parseString(report.toString());
        return said.getInt("leaderless-out-of-place") == 0
                && said.getConfigList("partitions").stream().allMatch(partition -> partition.getBoolean("in-place"));
    }

    @Test
    void refusalsNameTheTablesAndForceRebuildsThem() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            create(cluster, "two", "n=2");
            create(cluster, "gone", "n=2");
            create(cluster, "lone", "replication=quorum n=1 r=1 w=1");
            served(cluster, "SET k v");
            loseThird(cluster);
            cluster.join();
            for (String request :
                    List.of("NODE REPLACE n3 n4", "NODE REMOVE n3", "DBSIZE", "BACKUP " + folder.resolve("b"))) {
                assertThat(ask(cluster, request).toString())
                        .as(request)
                        .contains("tables gone, lone, two", "`quorate node remove n3 --force`");
            }
            assertThat(ask(cluster, "TABLE DROP gone FORCE")).isEqualTo("OK");
            assertThat(ask(cluster, "TABLE LIST").toString()).doesNotContain("gone");

            Path backup = folder.resolve("partial");
            assertThat(ask(cluster, "BACKUP " + backup + " PARTIAL"))
                    .isEqualTo("OK but partial: keys are left out of lone, two");
            BackupManifest manifest = Restore.run(backup, folder.resolve("restored"));
            assertThat(manifest.leftOut()).hasSize(2).allMatch(line -> line.matches("table \\w+, slots( \\d+-\\d+)+"));
            assertThat(Backup.keyCount(backup, manifest))
                    .isBetween(manifest.applied().keyCount() + 1, 2L * KEYS);

            assertThat(ask(cluster, "NODE REPLACE n3 n4 FORCE").toString())
                    .containsPattern("table lone: \\d+ of 64 partitions have no replica left")
                    .containsPattern("table two: \\d+ of 64 partitions are rebuilt");
            awaitReply(cluster, "NODE REPORT", OutageClusterTest::isInPlace);
            assertThat(count(cluster, "two")).isEqualTo(KEYS);
            assertThat(count(cluster, "lone")).isBetween(1, KEYS - 1);
            awaitReply(cluster, "KEYS gone:*", List.of()::equals);
            assertThat(served(cluster, "DBSIZE")).isEqualTo(1L + KEYS + count(cluster, "lone"));
            cluster.begin(2);
            cluster.awaitEnd(2);
        }
    }

    @Test
    void aForcedDropEndsTheOutageOfItsOwnPartitions() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            create(cluster, "two", "n=2");
            loseThird(cluster);
            assertThat(ask(cluster, "TABLE DROP two FORCE")).isEqualTo("OK");
            assertThat(served(cluster, "DBSIZE")).isEqualTo(0L);
            assertThat(ask(cluster, "NODE REMOVE n3").toString()).startsWith("n3 leaves");
        }
    }
}
