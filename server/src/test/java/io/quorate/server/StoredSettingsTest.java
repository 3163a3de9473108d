package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.FreePorts;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.Sources;
import io.quorate.storage.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A value that a node's settings have stored ends when its line is removed.
@Tag("slow")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoredSettingsTest {
    private static final String[] CACHE = {"maxmemory=100kb", "maxmemory-policy=allkeys-lru"};

    /// Another value than the default for each stored key.
    private static final Map<String, String> UNUSUAL = Map.of(
            "durability", "buffered",
            "gather", "manual",
            "pipeline-order", "key",
            "weight", "2",
            "maxmemory", "102400",
            "maxmemory-policy", "allkeys-lru");

    @TempDir
    private Path folder;

    private static Object ask(int port, String... words) throws IOException {
        try (var client = new RespClient(port)) {
            return Objects.requireNonNull(client.ask(words));
        }
    }

    private static String get(int port, String key) throws IOException {
        if (key.equals("durability"))
            return String.valueOf(ask(port, "TABLE", "LIST")).contains("buffered") ? "buffered" : "fsync";
        return String.valueOf(((List<?>) ask(port, "CONFIG", "GET", key)).get(1));
    }

    private static Map<String, String> stored(int port) throws IOException {
        Map<String, String> values = new TreeMap<>();
        for (Key<?> key : Keys.stored()) values.put(key.name(), get(port, key.name()));
        return values;
    }

    @Test
    void aSingleNodeEvictsNothingOnceTheLinesAreRemoved() throws Exception {
        RunningNode.start(folder, CACHE).close();
        try (var node = RunningNode.start(folder);
                var client = new RespClient(node.port())) {
            for (int i = 0; i < 300; i++) client.call("SET", "k" + i, "v".repeat(1000));
            assertThat(client.ask("DBSIZE")).isEqualTo(300L);
            assertThat(get(node.port(), "maxmemory")).isEqualTo("0");
            assertThat(get(node.port(), "maxmemory-policy")).isEqualTo("noeviction");
        }
    }

    @Test
    void aValueOfAClientOutlastsTheLine() throws Exception {
        try (var node = RunningNode.start(folder, CACHE)) {
            assertThat(ask(node.port(), "CONFIG", "SET", "maxmemory", "2000000"))
                    .isEqualTo("OK");
        }
        try (var node = RunningNode.start(folder)) {
            assertThat(get(node.port(), "maxmemory")).isEqualTo("2000000");
            assertThat(get(node.port(), "maxmemory-policy")).isEqualTo("noeviction");
            assertThat(ask(node.port(), "TABLE", "ALTER", "default", "max-bytes=100kib", "evict=lru"))
                    .isEqualTo("OK");
        }
        try (var node = RunningNode.start(folder)) {
            assertThat(get(node.port(), "maxmemory")).isEqualTo("102400");
            assertThat(get(node.port(), "maxmemory-policy")).isEqualTo("allkeys-lru");
        }
    }

    @Test
    void aFolderWithoutNotesEvictsOnlyIfTheSettingsSaySo() throws Exception {
        RunningNode.start(folder, CACHE).close();
        Files.delete(folder.resolve(DataFolder.SETTINGS));
        assertThatThrownBy(() -> RunningNode.start(folder)).hasMessageContaining("--set maxmemory=0");
        assertThatThrownBy(() -> RunningNode.start(folder, CACHE[0])).hasMessageContaining("add both");
        RunningNode.start(folder, "maxmemory=0", "maxmemory-policy=noeviction").close();
        try (var node = RunningNode.start(folder)) {
            assertThat(get(node.port(), "maxmemory")).isEqualTo("0");
        }
    }

    @Test
    void everyStoredKeyReturnsToItsDefault() throws Exception {
        List<String> lines = new ArrayList<>(List.of("shards=2", "peer-port=" + FreePorts.next(), "direct-port=-1"));
        String[] usual = lines.toArray(String[]::new);
        UNUSUAL.forEach((key, value) -> lines.add(key + "=" + value));
        try (var node = RunningNode.start(folder, lines.toArray(String[]::new))) {
            node.node().awaitServing();
            assertThat(stored(node.port())).isEqualTo(UNUSUAL);
        }
        try (var node = RunningNode.start(folder, usual)) {
            node.node().awaitServing();
            Map<String, String> values = stored(node.port());
            for (Key<?> key : Keys.stored())
                assertThat(values)
                        .containsEntry(key.name(), Configuration.defaults().print(key));
        }
    }

    @Test
    void aValueHoldsUntilTheLastNodeWithItsLineHasRestarted() throws Exception {
        List<String> lines = List.of(CACHE[0], CACHE[1], "pipeline-order=key");
        List<List<String>> settings = new ArrayList<>(List.of(lines, lines, List.of()));
        try (var cluster = QuorateCluster.start(3, folder, settings::get)) {
            for (int node : List.of(2, 0, 1)) {
                assertThat(get(cluster.port(node), "maxmemory")).isEqualTo("102400");
                settings.set(node, List.of());
                cluster.stop(node);
                cluster.start(node);
                assertThat(get(cluster.port(node), "maxmemory")).isEqualTo(node == 1 ? "0" : "102400");
                assertThat(get(cluster.port(node), "pipeline-order")).isEqualTo(node == 1 ? "connection" : "key");
            }
        }
    }

    @Test
    void aLineOfConfigRewriteEndsLikeAnyOther() throws Exception {
        Path file = Files.writeString(folder.resolve("quorate.conf"), "");
        Path data = folder.resolve("data");
        String[] usual = {"shards=2", "peer-port=" + FreePorts.next(), "direct-port=-1"};
        Map<String, String> values = new TreeMap<>(UNUSUAL);
        values.remove("durability");
        values.put("notify-keyspace-events", "gE");
        try (var node = RunningNode.start(Sources.file(Configuration.defaults(), file), data, usual)) {
            node.node().awaitServing();
            for (var each : values.entrySet())
                assertThat(ask(node.port(), "CONFIG", "SET", each.getKey(), each.getValue()))
                        .isEqualTo("OK");
            assertThat(ask(node.port(), "CONFIG", "REWRITE")).isEqualTo("OK");
        }
        try (var node = RunningNode.start(data, usual)) {
            node.node().awaitServing();
            for (Key<?> key : Keys.stored())
                assertThat(get(node.port(), key.name()))
                        .isEqualTo(Configuration.defaults().print(key));
            assertThat(get(node.port(), "notify-keyspace-events")).isEmpty();
        }
    }

    @Test
    void aStartingNodeSetsItsValueAgainThatWasChangedWhileItWasDown() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder, node -> node == 0 ? List.of(CACHE[0]) : List.of())) {
            cluster.stop(0);
            assertThat(ask(cluster.port(1), "CONFIG", "SET", "maxmemory", "2000000"))
                    .isEqualTo("OK");
            cluster.start(0);
            await().until(() -> get(cluster.port(1), "maxmemory").equals("102400"));
        }
    }
}
