package io.quorate.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.RedisServer;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// `MONITOR` shows the requests that Redis shows, in the same form and order.
class MonitorTest {
    private static final String LAST = "ECHO that-was-all";

    private static RunningNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException {
        node = RunningNode.start(folder, "limits.subscriber-bytes=512kb");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /// The lines that a monitor gets about some requests of another client, without times and ports.
    private static List<String> seen(int port, String requests) throws IOException {
        try (var monitor = new Socket(InetAddress.getLoopbackAddress(), port);
                var lines = new BufferedReader(new InputStreamReader(monitor.getInputStream(), ISO_8859_1))) {
            monitor.getOutputStream().write("MONITOR\r\n".getBytes(ISO_8859_1));
            assertThat(lines.readLine()).isEqualTo("+OK");
            RunningNode.talk(port, requests + LAST + "\r\nQUIT\r\n");
            List<String> seen = new ArrayList<>();
            String line;
            do {
                line = lines.readLine();
                assertThat(line).matches("\\+\\d+\\.\\d{6} \\[.*");
                seen.add(line.replaceFirst("^\\+\\S+", "").replaceFirst("127.0.0.1:\\d+", "client"));
            } while (!line.contains("that-was-all"));
            return seen;
        }
    }

    private static String lines(String... requests) {
        return String.join("\r\n", requests) + "\r\n";
    }

    @Tag("slow")
    @Test
    void theLinesAreThoseOfRedis(@TempDir Path folder) throws IOException {
        String requests = lines(
                "set k v",
                "AUTH default secret",
                "AUTH secret",
                "HELLO 3 AUTH default secret",
                "HELLO 2 SETNAME auth AUTH default secret",
                "MULTI",
                "set a \"\\x00\\xffq\\\"\\n\\a\\\\\"",
                "get a",
                "exec",
                "EVAL \"redis.call('set','x','y') return redis.call('get',KEYS[1])\" 1 k",
                "CONFIG SET requirepass ''",
                "CLIENT ID",
                "CLIENT LIST",
                "nosuch",
                "get",
                "lpush k 1",
                "select 3",
                "get k",
                "slowlog get",
                "blpop nolist 0.001",
                "MULTI",
                "set q 1",
                "nosuch",
                "EXEC",
                "WATCH k",
                "set k w",
                "MULTI",
                "get k",
                "EXEC",
                "MULTI",
                "get k",
                "DISCARD",
                "FLUSHALL");
        try (var redis = RedisServer.start(Files.createDirectory(folder.resolve("redis")))) {
            List<String> expected = seen(redis.port(), requests);
            assertThat(expected).hasSizeGreaterThan(25);
            assertThat(seen(node.port(), requests)).isEqualTo(expected);
        }
    }

    /// Any bytes, in requests of any length.
    @Tag("slow")
    @Test
    void generatedRequestsLookAsInRedis(@TempDir Path folder) throws IOException {
        var random = new Random(16);
        var requests = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            int count = 1 + random.nextInt(4);
            requests.append("*").append(1 + 2 * count).append("\r\n$4\r\nmSeT\r\n");
            for (int j = 0; j < 2 * count; j++) {
                byte[] argument = new byte[random.nextInt(40)];
                random.nextBytes(argument);
                requests.append('$').append(argument.length).append("\r\n");
                requests.append(new String(argument, ISO_8859_1)).append("\r\n");
            }
        }
        try (var redis = RedisServer.start(Files.createDirectory(folder.resolve("redis")))) {
            assertThat(seen(node.port(), requests.toString())).isEqualTo(seen(redis.port(), requests.toString()));
        }
    }

    @Tag("slow")
    @Test
    void aMonitorIsAnsweredAsInRedis(@TempDir Path folder) throws IOException {
        String requests = lines("MONITOR", "PING", "GET x", "SET x y", "RESET", "GET x", "MULTI", "MONITOR", "EXEC")
                + lines("MONITOR", "ECHO a", "QUIT");
        try (var redis = RedisServer.start(Files.createDirectory(folder.resolve("redis")))) {
            assertThat(withoutOrigin(node.talk(requests))).isEqualTo(withoutOrigin(redis(redis, requests)));
        }
    }

    private static String redis(RedisServer redis, String requests) throws IOException {
        return RunningNode.talk(redis.port(), requests);
    }

    private static String withoutOrigin(String replies) {
        return replies.replaceAll("\\+\\S+ \\[0 \\S+]", "+");
    }

    @Test
    void aLongRequestIsShownInPart() throws IOException {
        String value = "$60000\r\n" + "v".repeat(60_000) + "\r\n";
        String request = "*7\r\n$4\r\nMSET\r\n$1\r\nk\r\n" + value + "$1\r\nl\r\n" + value + "$1\r\nm\r\n$1\r\nn\r\n";
        int left = 64 * 1024 - "MSETkl".length() - 60_000;
        assertThat(seen(node.port(), request).getFirst())
                .endsWith(" \"l\" \"" + "v".repeat(left) + "\"... (" + (60_000 - left)
                        + " more bytes) ... (2 more arguments)");
    }

    @Test
    void aMonitorThatDoesNotReadIsDisconnected() throws IOException {
        try (var monitor = new Socket(InetAddress.getLoopbackAddress(), node.port());
                var client = new Jedis("127.0.0.1", node.port())) {
            monitor.getOutputStream().write("MONITOR\r\n".getBytes(ISO_8859_1));
            assertThat(monitor.getInputStream().read()).isEqualTo('+');
            assertThat(client.clientList()).contains(" flags=O ");
            String text = "x".repeat(60_000);
            while (client.clientList().contains(" flags=O ")) client.echo(text);
            assertThat(client.ping()).isEqualTo("PONG");
        }
    }
}
