package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `INFO keyspace` on the plain ports of a cluster.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyspaceClusterTest {
    private static final int KEYS = 100;
    private static final String ALL = """
        # Keyspace\r
        db0:keys=102,expires=1,avg_ttl=0,subexpiry=0\r
        db3:keys=2,expires=1,avg_ttl=0,subexpiry=1\r
        """;

    @TempDir
    private Path folder;

    private static void fill(int port) throws IOException {
        try (var client = new RespClient(port)) {
            client.call("TABLE", "CREATE", "whole", "partition=one");
            client.call("SET", "whole:1", "v");
            for (int i = 0; i < KEYS; i++) client.call("SET", "k" + i, "v");
            client.call("SET", "brief", "v", "EX", "1000");
            client.call("SELECT", "3");
            client.call("SET", "brief", "v", "EX", "1000");
            client.call("HSET", "hash", "field", "v");
            client.call("HEXPIRE", "hash", "1000", "FIELDS", "1", "field");
        }
    }

    /// Leaders report their counts a moment later.
    private static void awaitKeyspace(int port, String keyspace) throws IOException {
        try (var client = new RespClient(port)) {
            await().until(() -> client.text("INFO", "keyspace").equals(keyspace));
        }
    }

    @Test
    void everyNodeCountsAllKeysEvenIfItHasNoCopies() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            fill(cluster.port(0));
            int spare = cluster.join();
            for (int node = 0; node < cluster.size(); node++) awaitKeyspace(cluster.port(node), ALL);
            try (var direct = new RespClient(cluster.directPort(spare))) {
                assertThat(direct.text("INFO", "keyspace")).isEqualTo("# Keyspace\r\n");
            }
            try (var client = new RespClient(cluster.port(spare))) {
                client.call("FLUSHALL");
            }
            for (int node = 0; node < cluster.size(); node++) awaitKeyspace(cluster.port(node), "# Keyspace\r\n");
        }
    }

    @Test
    void aRestartedNodeCountsAllKeys() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            fill(cluster.port(0));
            cluster.stop(1);
            awaitKeyspace(cluster.port(0), ALL);
            cluster.start(1);
            awaitKeyspace(cluster.port(1), ALL);
        }
    }
}
