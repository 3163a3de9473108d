package io.quorate.cli.clients;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients that overload a cluster, mostly through a node that has to forward their requests: other clients are still
/// served, and the memory is freed afterwards. Overload of a single node is tested in `server`.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class HostileClientsTest {
    private static final int NODES = 3;
    /// The node that all clients use, for keys that another node leads.
    private static final int ASKED = 0;

    /// Memory of idle clients.
    private static final long IDLE_BYTES_MAX = 1 << 20;

    private static final long WITHIN_NANOS = TimeUnit.MINUTES.toNanos(2);

    @TempDir
    private static Path folder;

    @SuppressWarnings("NullAway.Init") // started before the first test
    private static ClusterProcesses nodes;

    @BeforeAll
    static void start() throws IOException {
        nodes = ClusterProcesses.start(NODES, folder);
    }

    @AfterAll
    static void end() {
        nodes.close();
    }

    @AfterEach
    void clientsLeaveNothingBehind() throws IOException {
        for (int node = 0; node < NODES; node++) {
            try (var client = new RespClient(nodes.port(node))) {
                await().alias("only one client is left")
                        .until(() -> figure(client, "clients", "connected_clients") == 1);
                await().alias("memory comes back")
                        .until(() -> figure(client, "memory", "mem_clients_normal") < IDLE_BYTES_MAX);
            }
        }
    }

    private static long figure(RespClient client, String section, String field) throws IOException {
        return String.valueOf(client.ask("INFO", section))
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
                .findFirst()
                .orElseThrow();
    }

    private static String forwarded(String prefix) throws IOException {
        SlotMap map = SlotMap.of(nodes.port(ASKED));
        int leader = map.leaders().stream()
                .filter(port -> port != 0 && port != nodes.directPort(ASKED))
                .findFirst()
                .orElseThrow();
        return map.keysOf(leader, prefix, 1).getFirst();
    }

    private static RespClient client() throws IOException {
        return new RespClient(nodes.port(ASKED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void cutRequestsAndAbsurdLengthsHarmOnlyTheirSender(boolean isDirect) throws Exception {
        int port = isDirect ? nodes.directPort(ASKED) : nodes.port(ASKED);
        String key = forwarded("half:");
        List<Socket> silent = new ArrayList<>();
        try (var other = client()) {
            for (int i = 0; i < 100; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                silent.add(socket);
                socket.getOutputStream().write("*3\r\n$3\r\nSET\r\n$9\r\nhal".getBytes(ISO_8859_1));
            }
            for (String absurd : List.of("*2147483647\r\n", "*2\r\n$3\r\nGET\r\n$99999999999\r\n")) {
                assertThat(answerTo(absurd, port)).as(absurd).startsWith("-ERR Protocol error");
            }
            assertThat(other.ask("INCR", key)).isEqualTo(isDirect ? 2L : 1L);
        } finally {
            for (Socket socket : silent) socket.close();
        }
    }

    @Test
    @Tag("slow")
    void strangersAtThePeerPortAreSentAway() throws Exception {
        for (int i = 0; i < 200; i++) {
            String greeting = i % 2 == 0 ? "GET / HTTP/1.1\r\n\r\n" : "*1\r\n$4\r\nPING\r\n";
            assertThat(answerTo(greeting, nodes.peerPort(ASKED))).startsWith("-ERR this port is for Quorate nodes");
        }
        try (var client = client()) {
            assertThat(client.ask("INCR", forwarded("stranger:"))).isEqualTo(1L);
        }
    }

    /// All replies until the connection is closed.
    private static String answerTo(String bytes, int port) throws IOException {
        var answer = new StringBuilder();
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(WITHIN_NANOS));
            socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
            for (int next; (next = socket.getInputStream().read()) >= 0; ) answer.append((char) next);
        } catch (SocketException reset) {
            // Keep what was read before the connection broke.
        }
        return answer.toString();
    }

    @Test
    @Tag("faults")
    void thousandsOfClientsAreServedAndForgotten() throws Exception {
        String key = forwarded("many:");
        // Whether a crowd is refused depends on the machine's speed.
        try (var client = client()) {
            assertThat(client.ask("CONFIG", "SET", "limits.overload-wait", "0")).isEqualTo("OK");
        }
        int count = 3_000;
        List<RespClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) clients.add(client());
            for (RespClient each : clients) each.send(List.<String[]>of(new String[] {"INCR", key}));
            long sum = 0;
            for (RespClient each : clients) {
                Object reply = each.receive();
                if (!(reply instanceof Long value)) throw new AssertionError(reply + "\n" + nodes.output());
                sum += value;
            }
            assertThat(sum).isEqualTo(count * (count + 1L) / 2);
            // Sends requests without waiting for replies.
            for (RespClient each : clients) each.send(List.<String[]>of(new String[] {"GET", key}));
        } finally {
            for (RespClient each : clients) each.close();
        }
        try (var client = client()) {
            assertThat(client.ask("GET", key)).isEqualTo(Integer.toString(count));
        }
    }
}
