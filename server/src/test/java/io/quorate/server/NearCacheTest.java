package io.quorate.server;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients that keep values in caches of their own, at the nodes of a cluster.
@Tag("slow")
class NearCacheTest {
    private static final int NODES = 3;
    private static final int KEYS = 30;

    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException {
        cluster = QuorateCluster.start(NODES, folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /// The other nodes begin to name changed keys a moment later. Each time a client has to drop what it has.
    private static void awaitStreams(LineClient reader) throws IOException {
        for (int other = 1; other < NODES; other++) reader.awaitLine("_");
    }

    @Test
    void aClientIsToldWhenAValueChangesWhereverItIsWritten() throws IOException {
        for (int node = 0; node < NODES; node++) {
            try (var reader = new LineClient(cluster.port(node));
                    var writer = new LineClient(cluster.port((node + 1) % NODES))) {
                reader.ask("HELLO 3", "modules");
                reader.ask("CLIENT TRACKING ON", "+OK");
                for (int i = 0; i < KEYS; i++) {
                    String key = "read:" + node + ":" + i;
                    writer.ask("SET " + key + " before", "+OK");
                    reader.ask("GET " + key, "before");
                    writer.ask("SET " + key + " after", "+OK");
                    reader.awaitLine(key);
                }
            }
        }
    }

    @Test
    void aClientIsToldOfAllKeysWithAPrefix() throws IOException {
        try (var reader = new LineClient(cluster.port(0));
                var writer = new LineClient(cluster.port(1))) {
            reader.ask("HELLO 3", "modules");
            reader.ask("CLIENT TRACKING ON BCAST PREFIX user: PREFIX item:", "+OK");
            awaitStreams(reader);
            for (int i = 0; i < KEYS; i++) {
                writer.ask("SET other:" + i + " x", "+OK");
                writer.ask("HSET item:" + i + " field x", ":1");
                reader.awaitLine("item:" + i);
            }
        }
    }

    @Test
    void aConnectionOfTheOldProtocolHearsByAnother() throws IOException {
        try (var reader = new LineClient(cluster.port(0));
                var listener = new LineClient(cluster.port(0));
                var writer = new LineClient(cluster.port(2))) {
            listener.ask("SUBSCRIBE __redis__:invalidate", ":1");
            String id = idOfSubscriber(cluster.port(0));
            reader.ask("CLIENT TRACKING ON REDIRECT " + id, "+OK");
            writer.ask("SET told x", "+OK");
            reader.ask("GET told", "x");
            writer.ask("DEL told", ":1");
            listener.awaitLine("told");
        }
    }

    /// The number of the only subscribed connection of a node.
    private static String idOfSubscriber(int port) throws IOException {
        try (var client = new RespClient(port)) {
            String line = client.text("CLIENT", "LIST")
                    .lines()
                    .filter(each -> each.contains(" sub=1 "))
                    .findFirst()
                    .orElseThrow();
            return line.replaceFirst("id=(\\d+) .*", "$1");
        }
    }
}
