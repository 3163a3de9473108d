package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Events and invalidations name salted keys, and never their parts.
@Timeout(60)
class SaltNamesTest {
    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException, IOException {
        cluster = QuorateCluster.start(
                1, folder, _ -> List.of("shards=1", "initial-partitions=8", "notify-keyspace-events=EAnm"));
        try (var client = new LineClient(cluster.port(0))) {
            assertThat(client.served("TABLE CREATE s salt=4")).isEqualTo("+OK");
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /// The events of some requests, each as its name and its key.
    private static List<String> eventsOf(String... requests) throws IOException {
        try (var subscriber = new LineClient(cluster.port(0));
                var client = new LineClient(cluster.port(0))) {
            subscriber.ask("PSUBSCRIBE __keyevent@0__:*", 6);
            for (String request : requests) assertThat(client.served(request)).doesNotStartWith("-");
            client.ask("PUBLISH __keyevent@0__:end now", 1);
            List<String> events = new ArrayList<>();
            while (!events.contains("end now")) events.add(subscriber.read(9).replaceFirst(".*__:(\\S+) \\S+ ", "$1 "));
            return events.subList(0, events.size() - 1);
        }
    }

    @Test
    void eventsAreThoseOfAKeyWithoutSalt() throws IOException {
        assertThat(eventsOf("SADD s:set a b c d e", "SREM s:set a b c d", "SISMEMBER s:set a", "SREM s:set e"))
                .containsExactly("new s:set", "sadd s:set", "srem s:set", "srem s:set", "del s:set");
        assertThat(eventsOf("GET s:n", "COUNTER ADD s:n 1", "COUNTER ADD s:n 1", "SET s:n 5", "DEL s:n s:n"))
                .containsExactly("keymiss s:n", "new s:n", "incrby s:n", "incrby s:n", "set s:n", "del s:n");
    }

    @Test
    void eachPairOfAnMsetHasItsEvent() throws IOException {
        assertThat(eventsOf("MSET k 1 j 1 k 2", "DEL k k", "MSETNX k 1 k 2", "MSETEX 2 m 1 m 2 EX 100"))
                .containsExactly(
                        "new k",
                        "set k",
                        "new j",
                        "set j",
                        "set k",
                        "del k",
                        "new k",
                        "set k",
                        "set k",
                        "new m",
                        "expire m",
                        "set m",
                        "expire m",
                        "set m");
    }

    /// A single node cannot remember so many parts.
    @Test
    void manyPartsThatComeAndGoAreNotCounted(@TempDir Path folder) throws Exception {
        try (var node = RunningNode.start(folder, "durability=buffered");
                var counter = new LineClient(node.port());
                var writer = new LineClient(node.port())) {
            writer.served("TABLE CREATE s salt=64");
            for (int i = 0; i < 600; i++) writer.served("INCR s:" + i);
            assertThat(counter.served("DBSIZE")).isEqualTo(":600");
            writer.served("DEL s:0");
            counter.send("DBSIZE");
            int added = 0;
            while (!counter.isReady()) writer.served("INCR s:new" + added++);
            assertThat(Integer.parseInt(counter.read(1).substring(1))).isBetween(599, 599 + added);
            assertThat(counter.served("DBSIZE")).isEqualTo(":" + (599 + added));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " BCAST PREFIX s:t"})
    void aTrackedKeyIsInvalidatedByAWriteToAnyPart(String mode) throws IOException {
        try (var reader = new LineClient(cluster.port(0));
                var writer = new LineClient(cluster.port(0))) {
            writer.served("SET s:t 1");
            reader.send("HELLO 3");
            reader.ask("CLIENT TRACKING ON" + mode, "+OK");
            assertThat(reader.ask("GET s:t", 2)).isEqualTo("$1 1");
            assertThat(reader.ask("PING", 1)).isEqualTo("+PONG");
            writer.served("COUNTER ADD s:t 1");
            assertThat(reader.read(6)).isEqualTo(">2 $10 invalidate *1 $3 s:t");
        }
    }
}
