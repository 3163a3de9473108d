package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `CONFIG SET notify-keyspace-events` through one node holds for the whole cluster.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EventSettingClusterTest {
    private static final String NAME = "notify-keyspace-events";
    /// Enough keys for some in the partitions of each node.
    private static final int KEYS = 30;

    @TempDir
    private Path folder;

    private static void set(int port, String letters) throws IOException {
        try (var client = new RespClient(port)) {
            assertThat(client.ask("CONFIG", "SET", NAME, letters)).isEqualTo("OK");
        }
    }

    /// A node that starts, or that was slow to answer, has the value a moment later.
    private static void awaitLetters(int port, String letters) throws IOException {
        try (var client = new RespClient(port)) {
            await().until(() -> List.of(NAME, letters).equals(client.ask("CONFIG", "GET", NAME)));
        }
    }

    private static void assertAllKeysHaveEvents(int port) throws IOException {
        try (var subscriber = new RespClient(port);
                var client = new RespClient(port)) {
            subscriber.call("SUBSCRIBE", "__keyevent@0__:set");
            for (int i = 0; i < KEYS; i++) {
                client.call("SET", "k" + i, "v");
                assertThat(subscriber.receive()).isEqualTo(List.of("message", "__keyevent@0__:set", "k" + i));
            }
        }
    }

    @Test
    void theValueOutlastsAllNodes() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            set(cluster.port(0), "E$");
            cluster.stop(0);
            awaitLetters(cluster.port(1), "$E");
            awaitLetters(cluster.port(2), "$E");
            assertAllKeysHaveEvents(cluster.port(1));
            cluster.start(0);
            awaitLetters(cluster.port(0), "$E");

            for (int node = 0; node < 3; node++) cluster.stop(node);
            cluster.begin(1);
            cluster.start(2);
            try (var client = new RespClient(cluster.port(2))) {
                assertThat(client.ask("CONFIG", "GET", NAME)).isEqualTo(List.of(NAME, "$E"));
            }
            cluster.stop(1);
            cluster.start(0);
            cluster.start(1);

            set(cluster.port(2), "");
            for (int node = 0; node < 3; node++) awaitLetters(cluster.port(node), "");
        }
    }

    @Test
    void aTransactionSetsItToo() throws Exception {
        try (var cluster = QuorateCluster.start(2, folder);
                var client = new RespClient(cluster.port(0))) {
            client.call("MULTI");
            client.call("CONFIG", "SET", NAME, "KA");
            assertThat(client.ask("EXEC")).isEqualTo(List.of("OK"));
            awaitLetters(cluster.port(1), "AK");
        }
    }
}
