package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.QuorateCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@NullMarked
@ExtendWith(Nodes.Shared.class)
class SessionTest {
    private final Nodes nodes;

    SessionTest(Nodes nodes) {
        this.nodes = nodes;
    }

    @Test
    void aClientReadsItsWritesAlthoughEachReadGoesToAnotherNode() {
        var reads = new AtomicInteger();
        List<Proxy> proxies = IntStream.range(0, 3)
                .mapToObj(node -> new Proxy(
                        nodes.cluster.port(node),
                        sent -> sent.contains("CAUSAL") && reads.incrementAndGet() % 2 == 1 ? Proxy.CUT : Proxy.PASS))
                .toList();
        try (var client =
                QuorateClient.connect(proxies.stream().map(Proxy::address).collect(Collectors.joining(",")))) {
            for (int i = 1; i <= 30; i++) {
                Nodes.applied(() -> client.write("INCR", "moving"));
                assertThat(client.read(causal("moving")).number()).isEqualTo(i);
            }
        } finally {
            proxies.forEach(Proxy::close);
        }
    }

    @Test
    void aNewConnectionGetsTheTokenBeforeItsFirstRequest() {
        List<String> sends = new CopyOnWriteArrayList<>();
        try (var first = new Proxy(nodes.cluster.port(0), sent -> sent.contains("CAUSAL") ? Proxy.CUT : Proxy.PASS);
                var second = new Proxy(nodes.cluster.port(1), sent -> {
                    sends.add(sent);
                    return Proxy.PASS;
                });
                var client = QuorateClient.connect(first.address() + "," + second.address())) {
            Nodes.applied(() -> client.write("SET", "carried", 1));
            String token = client.sessionToken();

            assertThat(client.read(causal("carried")).number()).isEqualTo(1);
            assertThat(String.join("", sends)).containsSubsequence("SESSION", token, "CAUSAL");
        }
    }

    @Test
    void aTokenTakesTheWritesOfABulkWriterToOtherClients() {
        try (var writer = QuorateClient.connect(nodes.address(0));
                var joining = QuorateClient.connect(nodes.address(1));
                var asking = QuorateClient.connect(nodes.address(2))) {
            for (int i = 1; i <= 20; i++) {
                Nodes.write(writer, List.of(Request.of("SET", "handed", i)));
                String token = writer.sessionToken();
                joining.joinSession(token);

                assertThat(token).as("the tokens of closed writers are merged").doesNotContain(".");
                assertThat(joining.read(causal("handed")).number()).isEqualTo(i);
                assertThat(asking.read(Request.of("GET", "handed").after(token)).number())
                        .isEqualTo(i);
                assertThat(writer.read(causal("handed")).number()).isEqualTo(i);
            }
            assertThatThrownBy(() -> joining.joinSession("damaged")).hasMessageContaining("invalid session token");
            assertThat(joining.read(causal("handed")).number()).isEqualTo(20);
            assertThat(joining.read("RECEIPT").get("level").text()).isNotEmpty();
        }
    }

    @Test
    void aSessionThatAnotherClusterCannotHonourFailsOneCausalReadAndNoOtherRequest(@TempDir Path folder)
            throws Exception {
        try (var other = QuorateCluster.start(1, folder);
                var proxy = new Proxy(nodes.cluster.port(0), sent -> sent.contains("GET") ? Proxy.CUT : Proxy.PASS);
                var client = QuorateClient.connect(proxy.address() + ",127.0.0.1:" + other.port(0))) {
            Nodes.applied(() -> client.write("SET", "left-behind", 1));

            assertThat(client.read("GET", "left-behind").isNil()).isTrue();
            assertThatThrownBy(() -> client.read(causal("left-behind"))).hasMessageStartingWith("SESSIONLOST");
            assertThat(client.read(causal("left-behind")).isNil()).isTrue();
        }
    }

    private static Request causal(String key) {
        return Request.of("GET", key).at(Level.CAUSAL);
    }
}
