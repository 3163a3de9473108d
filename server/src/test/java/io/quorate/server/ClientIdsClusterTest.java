package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/// Commands that name a client by its id, sent to another node than the client's, as behind a balancer.
@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientIdsClusterTest {
    private static final int NODES = 3;

    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException {
        cluster = QuorateCluster.start(NODES, folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static long idOf(LineClient client) throws IOException {
        return Long.parseLong(client.ask("CLIENT ID", 1).substring(1));
    }

    @Test
    void idsDifferOverAllNodesAndGrowOnEach() throws IOException {
        List<Long> all = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            List<Long> its = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                try (var client = new LineClient(i % 2 == 0 ? cluster.port(node) : cluster.directPort(node))) {
                    its.add(idOf(client));
                }
            }
            assertThat(its).isSorted();
            all.addAll(its);
        }
        assertThat(all).doesNotHaveDuplicates().allMatch(id -> 0 < id && id < 1L << 53);
    }

    @Test
    void aClientIsUnblockedThroughAnyNode() throws IOException {
        try (var waiting = new LineClient(cluster.port(0))) {
            long id = idOf(waiting);
            for (int node = 0; node < NODES; node++) {
                try (var other = new LineClient(cluster.port(node))) {
                    assertThat(other.ask("CLIENT UNBLOCK " + id, 1)).isEqualTo(":0");
                    waiting.send("BLPOP queue" + node + " 0");
                    other.askUntil("CLIENT UNBLOCK " + id + " ERROR", 1, ":1");
                    assertThat(waiting.read(1)).startsWith("-UNBLOCKED");
                }
            }
        }
    }

    @Test
    void aClientIsKilledThroughAnotherNodeIfAllFiltersMatch() throws IOException {
        try (var victim = new LineClient(cluster.port(1));
                var other = new LineClient(cluster.port(2))) {
            long id = idOf(victim);
            assertThat(other.ask("CLIENT KILL ID " + id + " TYPE pubsub", 1)).isEqualTo(":0");
            assertThat(other.ask("MULTI\r\nCLIENT KILL ID " + id + " TYPE pubsub\r\nEXEC", 4))
                    .endsWith(":0");
            assertThat(victim.ask("PING", 1)).isEqualTo("+PONG");
            assertThat(other.ask("CLIENT KILL ID " + id + " TYPE normal", 1)).isEqualTo(":1");
            assertThatIOException().isThrownBy(() -> victim.read(1));
            other.askUntil("CLIENT KILL ID " + id, 1, ":0");
        }
    }

    @Test
    void thePlainPortListsAndKillsTheClientsOfAllNodes() throws IOException {
        try (var first = new LineClient(cluster.port(0));
                var second = new LineClient(cluster.port(1));
                var plain = new Jedis("127.0.0.1", cluster.port(2));
                var direct = new Jedis("127.0.0.1", cluster.directPort(2))) {
            first.ask("SUBSCRIBE listed", 6);
            second.ask("SUBSCRIBE listed", 6);
            assertThat(plain.clientList(ClientType.PUBSUB).lines()).hasSize(2);
            assertThat(direct.clientList(ClientType.PUBSUB)).isEmpty();
            assertThat(plain.clientKill(new ClientKillParams().type(ClientType.PUBSUB)))
                    .isEqualTo(2);
            assertThatIOException().isThrownBy(() -> first.read(1));
            assertThatIOException().isThrownBy(() -> second.read(1));
        }
    }

    @Test
    void aPauseHoldsTheWritesOfAllNodes() throws IOException {
        try (var operator = new LineClient(cluster.port(0));
                var writer = new LineClient(cluster.port(1))) {
            String id = Long.toString(idOf(writer));
            assertThat(operator.ask("CLIENT PAUSE 60000 WRITE", 1)).isEqualTo("+OK");
            writer.send("SET paused 1");
            await().until(() -> operator.ask("CLIENT LIST ID " + id, 3).contains("cmd=set"));
            assertThat(operator.ask("EXISTS paused", 1)).isEqualTo(":0");
            assertThat(operator.ask("CLIENT UNPAUSE", 1)).isEqualTo("+OK");
            assertThat(writer.read(1)).isEqualTo("+OK");
        }
    }

    @Test
    void aTransactionAboutItsConnectionRunsThroughEveryNode() throws IOException {
        for (int node = 0; node < NODES; node++) {
            try (var client = new LineClient(cluster.port(node))) {
                long id = idOf(client);
                assertThat(client.ask("MULTI\r\nINCR count\r\nCLIENT ID\r\nCLIENT UNPAUSE\r\nEXEC", 8))
                        .containsSubsequence("*3", ":" + (node + 1), ":" + id, "+OK");
            }
        }
    }

    @Test
    void invalidationsAreRedirectedFromEveryNode() throws IOException {
        for (int node = 0; node < NODES; node++) {
            try (var receiver = new LineClient(cluster.port(0));
                    var reader = new LineClient(cluster.port(node))) {
                long id = idOf(receiver);
                String request = "CLIENT TRACKING ON REDIRECT " + id;
                receiver.ask("SUBSCRIBE __redis__:invalidate", ":1");
                assertThat(reader.ask(request, 1)).isEqualTo("+OK");
                assertThat(reader.served("GET cached" + node)).isEqualTo("$-1");
                assertThat(reader.served("SET cached" + node + " 1")).isEqualTo("+OK");
                receiver.awaitLine("cached" + node);

                assertThat(reader.ask("CLIENT KILL ID " + id, 1)).isEqualTo(":1");
                reader.askUntil(request, 1, "-ERR The client ID you want redirect to does not exist");
            }
        }
    }

    private static String writes(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "SET " + prefix + i + " 1")
                .collect(Collectors.joining("\r\n"));
    }

    @Test
    void aPipelineIsCarriedOutAfterItsClientHasLeft() throws IOException {
        try (var other = new Jedis("127.0.0.1", cluster.port(0), 0)) {
            long id;
            try (var leaving = new LineClient(cluster.port(0))) {
                id = idOf(leaving);
                leaving.send(writes("l", 150));
            }
            await().until(() -> other.clientList(id).isEmpty());
            assertThat(other.keys("l*")).hasSize(150);
        }
    }

    /// Requests that share a transaction have one time, and so one deadline.
    @Test
    void aPipelineOfATrackingClientSharesTransactionsAndIsTracked() throws IOException {
        try (var client = new LineClient(cluster.port(0));
                var other = new Jedis("127.0.0.1", cluster.port(0), 0)) {
            client.ask("HELLO 3\r\nCLIENT TRACKING ON", "+OK");
            client.ask(writes("t", 200).replace(" 1", " 1 EX 1000") + "\r\nSET own old\r\nGET own", "old");
            assertThat(IntStream.range(0, 200)
                            .mapToLong(i -> other.pexpireTime("t" + i))
                            .distinct())
                    .hasSizeLessThan(30);
            other.set("own", "new");
            client.awaitLine("own");
        }
    }
}
