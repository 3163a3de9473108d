package io.quorate.server.net;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import io.quorate.server.client.RespClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Clients that send many requests at once, and their replies.
class PipelinesTest {
    private static final int VALUE_BYTES = 100_000;

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init") // each test starts its own
    private RunningNode node;

    @AfterEach
    void stop() {
        node.close();
    }

    private void start(String... assignments) throws StartException {
        node = RunningNode.start(folder, assignments);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    /// Writes and reads in turn: sends all requests first, and only then reads the replies.
    private byte[] writeAndReadBack(String key, int pairs) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            var out = socket.getOutputStream();
            for (int i = 0; i < pairs; i++) {
                out.write(bytes("*3\r\n$3\r\nSET\r\n$" + key.length() + "\r\n" + key + "\r\n$" + VALUE_BYTES + "\r\n"));
                out.write(value(i));
                out.write(bytes("\r\nGET " + key + "\r\n"));
            }
            out.write(bytes("QUIT\r\n"));
            return socket.getInputStream().readAllBytes();
        }
    }

    private static byte[] value(int number) {
        return bytes(String.valueOf((char) ('a' + number % 26)).repeat(VALUE_BYTES));
    }

    private static byte[] repliesFor(int pairs) {
        var replies = new ByteArrayOutputStream();
        for (int i = 0; i < pairs; i++) {
            replies.writeBytes(bytes("+OK\r\n$" + VALUE_BYTES + "\r\n"));
            replies.writeBytes(value(i));
            replies.writeBytes(bytes("\r\n"));
        }
        replies.writeBytes(bytes("+OK\r\n"));
        return replies.toByteArray();
    }

    @Test
    void whoSendsEverythingBeforeReadingAnythingIsAnswered() throws Exception {
        start("limits.output-pause-bytes=1mb");
        assertThat(writeAndReadBack("k", 250)).isEqualTo(repliesFor(250));
        try (Stream<Path> left = Files.list(folder.resolve("overflow"))) {
            assertThat(left).as("files left").isEmpty();
        }
    }

    /// With 10 MB of rows, a single node loads those of a pipeline ahead.
    @Test
    void anyRequestMayBeginAPipelineWhoseRowsAreLoadedAhead() throws Exception {
        start();
        for (int i = 0; i < 100; i++) writeAndReadBack("large" + i, 1);
        String get = "*2\r\n$3\r\nGET\r\n$%d\r\n%s\r\n";
        String longKey = "k".repeat(2_000);
        Map<String, String> firsts = Map.of(
                "PING\r\n",
                "+PONG\r\n",
                "SELECT 0\r\n",
                "+OK\r\n",
                "STRLEN large7\r\n",
                ":" + VALUE_BYTES + "\r\n",
                get.formatted(0, ""),
                "$-1\r\n",
                get.formatted(longKey.length(), longKey),
                "$-1\r\n");
        String rest = "*2\r\n$6\r\nEXISTS\r\n$6\r\nlarge1\r\n" + get.formatted(6, "absent");
        for (Map.Entry<String, String> first : firsts.entrySet()) {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
                socket.getOutputStream().write(bytes(first.getKey() + rest.repeat(40) + "QUIT\r\n"));
                assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
                        .isEqualTo(first.getValue() + ":1\r\n$-1\r\n".repeat(40) + "+OK\r\n");
            }
        }
    }

    /// The socket takes a part of one reply, and later ones have to wait behind the rest.
    @Test
    void smallRepliesStayInOrderWhenTheSocketFillsUp() throws Exception {
        start();
        var expected = new StringBuilder();
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
                var other = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.setTcpNoDelay(true);
            for (int i = 0; i < 1_500; i++) {
                String text = (i + ".").repeat(1_400);
                socket.getOutputStream().write(bytes("ECHO " + text + "\r\n"));
                expected.append("$" + text.length() + "\r\n" + text + "\r\n");
                other.getOutputStream().write(bytes("PING\r\n")); // so each request has a turn of its own
                assertThat(other.getInputStream().readNBytes(7)).isEqualTo(bytes("+PONG\r\n"));
            }
            socket.shutdownOutput();
            assertThat(socket.getInputStream().readAllBytes()).isEqualTo(bytes(expected.toString()));
        }
    }

    /// With so many rows in its cache, a node looks ahead at the keys of a pipeline.
    @Test
    void aPipelineOverALargeCacheIsAnsweredInOrder() throws Exception {
        start("rows.cache-bytes=96mb", "rows.backlog-bytes=8mb", "durability=buffered");
        int count = 12_000;
        String padding = "v".repeat(4_000);
        try (var client = new RespClient(node.port())) {
            for (String pass : List.of("SET", "GET", "GET")) {
                for (int first = 0; first < count; first += 100) {
                    List<Integer> keys =
                            IntStream.range(first, first + 100).boxed().toList();
                    client.send(keys.stream()
                            .map(key -> pass.equals("SET")
                                    ? new String[] {pass, "k" + key, key + padding}
                                    : new String[] {pass, "k" + key})
                            .toList());
                    for (int key : keys)
                        assertThat(client.receive()).isEqualTo(pass.equals("SET") ? "OK" : key + padding);
                }
            }
        }
    }

    @Test
    void aRequestThatArrivesWithTheEndOfItsConnectionIsCarriedOut() throws Exception {
        start();
        for (int i = 0; i < 50; i++) {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
                socket.getOutputStream().write(bytes("RPUSH list element\r\n"));
            }
            assertThat(node.talk("BLPOP list 30\r\nQUIT\r\n")).contains("element");
        }
    }

    @Test
    void manyOfThemAreAnsweredInBoundedMemory() throws Exception {
        start("limits.clients-bytes=4mb", "limits.output-pause-bytes=2mb");
        int pairs = 100;
        List<Future<byte[]>> replies = new ArrayList<>();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 6; i++) {
                String key = "k" + i;
                replies.add(clients.submit(() -> writeAndReadBack(key, pairs)));
            }
        }
        byte[] expected = repliesFor(pairs);
        for (Future<byte[]> reply : replies) assertThat(reply.get()).isEqualTo(expected);
        assertThat(node.talk("INFO stats\r\nQUIT\r\n")).contains("evicted_clients:0");
    }

    /// As `nc -N` does: the replies to the last requests are held until they are durable, long after the end of the
    /// input.
    @Test
    void whoHasClosedTheSendingSideGetsAllReplies() throws Exception {
        start();
        int count = 5_000;
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.getOutputStream().write(bytes("SET k v\r\n".repeat(count)));
            socket.shutdownOutput();
            assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
                    .isEqualTo("+OK\r\n".repeat(count));
        }
    }

    @Test
    void whoHasClosedTheSendingSideGetsMoreThanASocketHolds() throws Exception {
        start();
        int count = 500;
        String value = "v".repeat(60_000);
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            socket.getOutputStream().write(bytes("SET k " + value + "\r\n" + "GET k\r\n".repeat(count)));
            socket.shutdownOutput();
            assertThat(socket.getInputStream().readAllBytes())
                    .isEqualTo(bytes("+OK\r\n" + ("$60000\r\n" + value + "\r\n").repeat(count)));
        }
    }

    @Test
    void nothingBehindTheEndIsCarriedOut() throws Exception {
        start();
        assertThat(node.talk("SET a 1\r\nQUIT\r\nSET foo bar\r\n")).isEqualTo("+OK\r\n+OK\r\n");
        assertThat(node.talk("SET a 2\r\nCLIENT KILL TYPE normal SKIPME no\r\nSET foo bar\r\n"))
                .isEqualTo("+OK\r\n:1\r\n");
        assertThat(node.talk("EXISTS foo\r\nQUIT\r\n")).isEqualTo(":0\r\n+OK\r\n");
    }

    @Test
    void aPauseOfWritesLetsScriptsGoOnThatPromiseNotToWrite() throws Exception {
        start();
        String library = "FUNCTION LOAD \"#!lua name=l\\nredis.register_function{function_name='f',"
                + " callback=function() return 2 end, flags={'no-writes'}}\"\r\n";
        String script = "EVAL \"#!lua flags=no-writes\\nreturn 1\" 0\r\n";
        String all = library + "CLIENT PAUSE 600000 WRITE\r\n" + script + "FCALL f 0\r\nMULTI\r\n" + script
                + "EXEC\r\nEVALSHA none 0\r\nCLIENT UNPAUSE\r\nQUIT\r\n";
        assertThat(node.talk(all).lines())
                .containsExactly(
                        "$1",
                        "l",
                        "+OK",
                        ":1",
                        ":2",
                        "+OK",
                        "+QUEUED",
                        "*1",
                        ":1",
                        "-NOSCRIPT No matching script. Please use EVAL.",
                        "+OK",
                        "+OK");
    }

    @Test
    void aPauseOfWritesHoldsUpWritesOnly() throws Exception {
        start();
        assertThat(node.talk("CLIENT PAUSE 600000 WRITE\r\nQUIT\r\n")).isEqualTo("+OK\r\n+OK\r\n");
        assertThat(node.talk("MULTI\r\nGET k\r\nEXEC\r\nQUIT\r\n")).isEqualTo("+OK\r\n+QUEUED\r\n*1\r\n$-1\r\n+OK\r\n");
        assertThat(node.talk("SET k\r\nQUIT\r\n"))
                .startsWith("-ERR wrong number of arguments")
                .endsWith("+OK\r\n");
        try (var writer = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            writer.getOutputStream().write(bytes("SET k v\r\nQUIT\r\n"));
            await().until(() -> node.talk("INFO clients\r\nQUIT\r\n").contains("blocked_clients:1\r\n"));
            assertThat(node.talk("GET k\r\nCLIENT UNPAUSE\r\nQUIT\r\n")).isEqualTo("$-1\r\n+OK\r\n+OK\r\n");
            assertThat(new String(writer.getInputStream().readAllBytes(), ISO_8859_1))
                    .isEqualTo("+OK\r\n+OK\r\n");
        }
    }

    /// Redis sends these commands to its replicas, too.
    @ParameterizedTest
    @CsvSource({"PUBLISH c m, :0", "SPUBLISH c m, :0", "PFCOUNT k, :0"})
    void aPauseOfWritesHoldsUpMessagesAndEstimates(String request, String reply) throws Exception {
        start();
        assertThat(node.talk("CLIENT PAUSE 600000 WRITE\r\nQUIT\r\n")).isEqualTo("+OK\r\n+OK\r\n");
        try (var one = new Socket(InetAddress.getLoopbackAddress(), node.port());
                var other = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            one.getOutputStream().write(bytes(request + "\r\nQUIT\r\n"));
            other.getOutputStream().write(bytes("MULTI\r\n" + request + "\r\nEXEC\r\nQUIT\r\n"));
            await().until(() -> node.talk("INFO clients\r\nQUIT\r\n").contains("blocked_clients:2\r\n"));
            assertThat(node.talk("CLIENT UNPAUSE\r\nQUIT\r\n")).isEqualTo("+OK\r\n+OK\r\n");
            assertThat(new String(one.getInputStream().readAllBytes(), ISO_8859_1))
                    .isEqualTo(reply + "\r\n+OK\r\n");
            assertThat(new String(other.getInputStream().readAllBytes(), ISO_8859_1))
                    .isEqualTo("+OK\r\n+QUEUED\r\n*1\r\n" + reply + "\r\n+OK\r\n");
        }
    }
}
