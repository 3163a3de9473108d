package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// A node with several threads is one server to its clients.
class ThreadsTest {

    @Nested
    class WithShards extends OneServer {
        WithShards() {
            super("shards=4", "partition=hash", "gather=manual");
        }
    }

    @Nested
    class WithThreadsForSockets extends OneServer {
        WithThreadsForSockets() {
            super("io-threads=4");
        }
    }

    @Test
    void moreShardsThanTheHeapHasRoomForAreRefusedWithoutATrace(@TempDir Path folder) {
        assertThatThrownBy(() -> RunningNode.start(folder, "shards=64").close())
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll("shards: 64", "QUORATE_MEMORY");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aSingleNodeKeepsItsKeysWhenItGainsShards(@TempDir Path folder) throws Exception {
        int keyCount = 500;
        List<String> settings = ports();
        for (int shards : List.of(1, 3, 0)) {
            settings.add("shards=" + shards);
            settings.add("partition=hash");
            try (var node = RunningNode.start(folder, settings.toArray(String[]::new));
                    var client = serving(node)) {
                client.send(IntStream.range(0, keyCount)
                        .mapToObj(key -> new String[] {"RPUSH", "k" + key, Integer.toString(shards)})
                        .toList());
                for (int key = 0; key < keyCount; key++)
                    assertThat(client.receive()).isInstanceOf(Long.class);
                if (shards > 0) continue;
                assertThat(client.text("INFO", "quorate")).contains("\nshards:3");
                for (int key = 0; key < keyCount; key++)
                    assertThat(client.call("LRANGE", "k" + key, "0", "-1")).isEqualTo(List.of("1", "3", "0"));
            }
        }
    }

    @Test
    void aClusterOfOneSyncsAgainWithoutItsSetting(@TempDir Path folder) throws Exception {
        List<String> ports = ports();
        for (String setting : List.of("durability=buffered", "maxclients=100")) {
            List<String> settings = new ArrayList<>(ports);
            settings.addAll(List.of("shards=2", setting));
            try (var node = RunningNode.start(folder, settings.toArray(String[]::new));
                    var client = serving(node)) {
                assertThat(client.call("TABLE", "LIST"))
                        .asString()
                        .contains(setting.startsWith("durability") ? setting : "durability=fsync");
            }
        }
    }

    private static List<String> ports() throws IOException {
        List<String> settings = new ArrayList<>();
        for (String key : List.of("port", "direct-port", "peer-port")) settings.add(key + "=" + FreePorts.next());
        return settings;
    }

    /// A client that connects earlier is disconnected when the node begins to serve.
    private static RespClient serving(RunningNode node) throws Exception {
        node.node().awaitServing();
        return new RespClient(node.port());
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class OneServer {
        /// Connections are dealt to the threads in turn, so each thread has one of these.
        private static final int CLIENT_COUNT = 4;

        private final List<String> own;
        private final List<RespClient> clients = new ArrayList<>();
        private RunningNode node;

        OneServer(String... own) {
            this.own = List.of(own);
        }

        @BeforeAll
        void start(@TempDir Path folder) throws Exception {
            List<String> settings = ports();
            settings.addAll(own);
            node = RunningNode.start(folder, settings.toArray(String[]::new));
            node.node().awaitServing();
        }

        @BeforeEach
        void connect() throws IOException {
            for (int i = 0; i < CLIENT_COUNT; i++) {
                clients.add(new RespClient(node.port()));
                clients.getLast().call("CLIENT", "SETNAME", "c" + i);
            }
        }

        @AfterEach
        void disconnect() throws IOException {
            for (RespClient client : clients) client.close();
            clients.clear();
        }

        @AfterAll
        void stop() {
            node.close();
        }

        private List<RespClient> others() {
            return clients.subList(1, CLIENT_COUNT);
        }

        @Test
        void oneClientSeesAndKillsAllOthers() throws IOException {
            assertThat(clients.getFirst().text("CLIENT", "LIST")).contains("name=c0", "name=c1", "name=c2", "name=c3");
            for (RespClient other : others()) {
                String id = String.valueOf(other.call("CLIENT", "ID"));
                assertThat(clients.getFirst().call("CLIENT", "KILL", "ID", id)).isEqualTo(1L);
                assertThatThrownBy(() -> other.call("PING")).isInstanceOf(IOException.class);
            }
        }

        @Test
        void aMessageReachesAllSubscribers() throws IOException {
            for (RespClient other : others()) other.call("SUBSCRIBE", "news");
            assertThat(clients.getFirst().call("PUBLISH", "news", "x")).isEqualTo(3L);
            for (RespClient other : others()) assertThat(other.receive()).isEqualTo(List.of("message", "news", "x"));
        }

        @Test
        void invalidationsGoToAnotherConnection() throws IOException {
            RespClient listener = clients.get(0);
            String id = String.valueOf(listener.call("CLIENT", "ID"));
            listener.call("SUBSCRIBE", "__redis__:invalidate");
            clients.get(1).call("CLIENT", "TRACKING", "ON", "REDIRECT", id);
            List<Object> earlier = new ArrayList<>();
            for (String key : List.of("t1", "t2", "t3", "t4", "t5", "t6")) {
                clients.get(1).call("GET", key);
                clients.get(2).call("SET", key, "x");
                // A cluster may name an earlier key again.
                Object wanted = List.of("message", "__redis__:invalidate", List.of(key));
                for (Object got = listener.receive(); !wanted.equals(got); got = listener.receive())
                    assertThat(got).isIn(earlier);
                earlier.add(wanted);
            }
        }

        @Test
        void aMonitorSeesAllClients() throws IOException {
            clients.getFirst().call("MONITOR");
            for (RespClient other : others()) {
                other.call("ECHO", "seen");
                assertThat(clients.getFirst().receive()).asString().endsWith("\"seen\"");
            }
        }

        @Test
        void settingsUsersAndScriptsHoldForAllAtOnce() throws IOException {
            RespClient first = clients.getFirst();
            first.call("CONFIG", "SET", "slowlog-max-len", "77");
            first.call("ACL", "SETUSER", "reader", "on", ">secret", "~*", "+@all", "-set");
            String sha = first.text("SCRIPT", "LOAD", "return 7");
            for (RespClient other : others()) {
                assertThat(other.call("CONFIG", "GET", "slowlog-max-len")).isEqualTo(List.of("slowlog-max-len", "77"));
                assertThat(other.call("EVALSHA", sha, "0")).isEqualTo(7L);
                other.call("AUTH", "reader", "secret");
                assertThatThrownBy(() -> other.call("SET", "a", "b")).hasMessageStartingWith("NOPERM");
            }
        }

        @Test
        void figuresAreThoseOfTheWholeNode() throws IOException {
            clients.getFirst().call("CONFIG", "RESETSTAT");
            for (RespClient client : clients) client.call("TIME");
            assertThat(clients.getFirst().text("INFO", "commandstats")).contains("cmdstat_time:calls=4,");
        }

        @Test
        void aLongPipelineOfSmallAndLargeRequestsKeepsItsOrder() throws IOException {
            List<String[]> requests = IntStream.range(0, 3_000)
                    .mapToObj(i ->
                            new String[] {"APPEND", "line" + i % 7, "*".repeat(i % 100 == 0 ? 70_000 : i % 9 + 1)})
                    .toList();
            clients.getLast().send(requests);
            long[] lengths = new long[7];
            for (int i = 0; i < requests.size(); i++) {
                lengths[i % 7] += requests.get(i)[2].length();
                assertThat(clients.getLast().receive()).isEqualTo(lengths[i % 7]);
            }
            assertThat(clients.getFirst().text("GET", "line0")).hasSize((int) lengths[0]);
        }

        @Test
        void aClientThatBreaksTheProtocolGetsItsEarlierReplies() throws IOException {
            assertThat(node.talk("*1\r\n$4\r\nPING\r\n*1\r\nx"))
                    .isEqualTo("+PONG\r\n-ERR Protocol error: expected '$', got 'x'\r\n");
        }
    }
}
