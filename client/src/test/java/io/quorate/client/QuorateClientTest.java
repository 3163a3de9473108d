package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@NullMarked
@ExtendWith(Nodes.Shared.class)
class QuorateClientTest {
    private final Nodes nodes;
    private final QuorateClient client;

    QuorateClientTest(Nodes nodes) {
        this.nodes = nodes;
        client = nodes.client;
    }

    @Test
    void tablesAreDefinedDescribedAndDropped() {
        Tables tables = client.tables();
        tables.create("defined", "durability=buffered").orThrow();
        tables.alter("defined", "read=eventual").orThrow();

        assertThat(tables.list()).contains("default", "defined");
        assertThat(tables.describe("defined")).containsEntry("read", "eventual");
        assertThat(tables.create("defined")).isInstanceOf(Outcome.NotApplied.class);
        tables.drop("defined").orThrow();
        assertThat(tables.list()).doesNotContain("defined");
    }

    @Test
    void eachWriteOfAPipelineHasItsOwnOutcome() {
        List<Outcome> outcomes = new ArrayList<>();
        try (BulkWriter writer = client.bulkWriter()) {
            writer.add(Request.of("SET", "{own}a", "text"), outcomes::add);
            writer.add(Request.of("INCR", "{own}a"), outcomes::add);
            writer.addTransaction(List.of(Request.of("INCR", "{own}n"), Request.of("INCR", "{own}a")), outcomes::add);
            writer.addTransaction(List.of(Request.of("INCR", "{own}n"), Request.of("INCR")), outcomes::add);
            writer.add(Request.of("EVAL", "redis.call('INCR', KEYS[1]) error('no')", 1, "{own}n"), outcomes::add);
        }

        assertThat(outcomes.get(0).orThrow().text()).isEqualTo("OK");
        assertThat(outcomes.get(1))
                .isEqualTo(new Outcome.NotApplied("ERR value is not an integer or out of range", false));
        assertThat(outcomes.get(2).orThrow().list())
                .map(reply -> reply.error().isPresent())
                .containsExactly(false, true);
        assertThat(outcomes.get(3))
                .isEqualTo(new Outcome.NotApplied("ERR wrong number of arguments for 'incr' command", false));
        assertThat(outcomes.get(4)).isInstanceOf(Outcome.Uncertain.class);
        assertThat(client.read(Request.of("GET", "{own}n").at(Level.LINEARIZABLE))
                        .number())
                .isEqualTo(2);
    }

    @Test
    void aScriptsOwnErrorIsUncertainWhateverItsCode() {
        String script = "redis.call('INCR', KEYS[1]) return redis.error_reply('BUSY locked')";
        assertThat(client.write("EVAL", script, 1, "locked")).isInstanceOf(Outcome.Uncertain.class);
        assertThat(client.write("WITHRECEIPT", "EVAL", script, 1, "locked")).isInstanceOf(Outcome.Uncertain.class);
        assertThat(client.write("EVALSHA", "0".repeat(40), 1, "locked")).isInstanceOf(Outcome.NotApplied.class);
        assertThat(client.read("GET", "locked").number()).isEqualTo(2);
    }

    @Test
    void withoutTokensAWriteWhoseReplyIsLostIsUncertainAndIsNotSentAgain() throws Exception {
        try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var relay = CompletableFuture.runAsync(() -> relayUntil(proxy, ":1\r\n"));
            var settings = ClientSettings.of("127.0.0.1:" + proxy.getLocalPort() + "," + nodes.address(1));
            try (var own = QuorateClient.connect(settings.withOnce(false).withSession(false))) {
                assertThat(own.write("INCR", "once")).isInstanceOf(Outcome.Uncertain.class);
                assertThat(own.read("GET", "once").number()).isEqualTo(1);
            }
            relay.join();
        }
    }

    /// Relays one connection to a node, and closes it in place of a reply.
    private void relayUntil(ServerSocket proxy, String lostReply) {
        try (Socket near = proxy.accept();
                var far = new Socket(InetAddress.getLoopbackAddress(), nodes.cluster.port(0))) {
            Thread.startVirtualThread(() -> {
                try {
                    near.getInputStream().transferTo(far.getOutputStream());
                } catch (IOException _) {
                    // The relay has closed both sockets.
                }
            });
            byte[] bytes = new byte[4_096];
            for (int count; (count = far.getInputStream().read(bytes)) > 0; ) {
                if (new String(bytes, 0, count, UTF_8).equals(lostReply)) return;
                near.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void aJobWaitsForCompletenessAndLearnsHowLateItsRowsWere() {
        client.tables().create("events").orThrow();
        client.write("HSET", "events:1", "at", "2020-01-02T03:04:05Z").orThrow();
        Instant written = Instant.now();

        assertThat(client.awaitComplete("events", written, Duration.ofSeconds(30))
                        .covers(written))
                .isTrue();
        assertThatThrownBy(() -> client.awaitComplete("events", written.plus(Duration.ofDays(1)), Duration.ZERO))
                .hasMessageContaining("table 'events' is not complete up to");
        Lateness lateness = client.lateness("events", "at");
        assertThat(lateness.max()).isGreaterThan(Duration.ofDays(365));
        assertThat(lateness.days()).map(Lateness.Day::day).containsExactly(LocalDate.of(2020, 1, 2));
    }

    @Test
    void commandsThatChangeTheConnectionAndMalformedAddressesAreRefused() {
        assertThatThrownBy(() -> client.write("multi")).hasMessageContaining("use transaction()");
        assertThatThrownBy(() -> ClientSettings.of("localhost")).hasMessageContaining("must be host:port");
        assertThat(ClientSettings.of("a:1").withLogin(null, "secret")).hasToString("a:1");
    }

    @Test
    void theNodeTellsOfGetsOneByOneAndNotOfAPipeline() {
        client.tables().create("single").orThrow();
        try (var own = QuorateClient.connect(nodes.address(0))) {
            List<Request> gets = IntStream.range(0, 100)
                    .mapToObj(i -> Request.of("GET", "single:" + i))
                    .toList();
            Nodes.write(own, gets);
            assertThat(own.tables().explain("single")).noneMatch(line -> line.contains("key by key"));
            assertThat(own.keyByKeyHint()).isEmpty();

            // A run counts only if it is fast, which a busy machine may take several attempts for.
            BooleanSupplier isTold = () -> own.keyByKeyHint().isPresent()
                    && own.tables().explain("single").getLast().contains("key by key");
            for (int attempt = 0; attempt < 20 && !isTold.getAsBoolean(); attempt++) gets.forEach(own::read);
            assertThat(isTold.getAsBoolean()).isTrue();
            assertThat(own.tables().explain("default")).noneMatch(line -> line.contains("key by key"));
        }
    }
}
