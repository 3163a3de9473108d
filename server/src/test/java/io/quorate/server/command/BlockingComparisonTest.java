package io.quorate.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RedisServer;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import io.quorate.server.client.RespClient;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Several clients that wait for elements get the same replies from a real Redis and from a node.
@Tag("slow")
class BlockingComparisonTest {
    private static final int CLIENTS = 5;
    private static final int STEPS = 150;

    private static final List<String> BLOCKING = List.of(
            "BLPOP l1 0",
            "BLPOP l2 l1 0",
            "BRPOP l3 l2 0",
            "BRPOP l2 0",
            "BLMOVE l1 l2 LEFT RIGHT 0",
            "BLMOVE l2 l2 LEFT RIGHT 0",
            "BRPOPLPUSH l3 l1 0",
            "BLMPOP 0 2 l3 l1 LEFT COUNT 2",
            "BLMPOP 0 1 any RIGHT",
            "BLPOP any 0",
            "BZPOPMIN any 0",
            "BZPOPMIN z1 z2 0",
            "BZPOPMAX z2 0",
            "BZMPOP 0 2 z1 z2 MAX COUNT 2",
            "XREAD BLOCK 0 STREAMS x1 x2 $ $",
            "XREAD BLOCK 0 STREAMS x2 +",
            "XREAD BLOCK 0 COUNT 1 STREAMS x2 3-0",
            "XREADGROUP GROUP g c BLOCK 0 STREAMS x1 >",
            "XREADGROUP GROUP g d BLOCK 0 COUNT 1 STREAMS x1 >",
            "BLPOP l1 0.01",
            "BLMOVE l1 l2 LEFT RIGHT 0.01",
            "BZMPOP 0.01 1 z1 MIN");

    private static final List<String> OTHERS = List.of(
            "RPUSH l1 a",
            "LPUSH l1 b c",
            "RPUSH l2 d",
            "LPUSH l3 e f g",
            "RPUSH any h i",
            "ZADD any 1 j",
            "ZADD z1 1 k",
            "ZADD z2 2 m 3 n",
            "XADD x1 1-* a 1",
            "XADD x1 1-* b 2",
            "XADD x2 2-* c 3",
            "XGROUP CREATE x1 g $ MKSTREAM",
            "XTRIM x2 MAXLEN 0",
            "MULTI | XREAD BLOCK 0 STREAMS x1 $ | XADD x1 1-* d 4 | EXEC",
            "XREAD BLOCK -1 STREAMS x1 0",
            "DEL any",
            "DEL l1 l2",
            "LPOP l1",
            "LLEN l2",
            "RENAME l3 l1",
            "MULTI | RPUSH l1 o | DEL l1 | EXEC",
            "MULTI | RPUSH l1 p | LPUSH l1 q | EXEC",
            "MULTI | BLPOP l1 0 | BLMOVE l1 l2 LEFT LEFT 0 | BLMPOP 0 1 l1 LEFT | BZPOPMIN z1 0 | EXEC",
            "BLPOP l1 -1",
            "BLPOP l1 x",
            "BLPOP l1",
            "BLMOVE l1 l2 UP LEFT 0",
            "BLMPOP 0 0 l1 LEFT",
            "BLMPOP 0 1 l1 MIDDLE",
            "BZMPOP 0 1 z1 MIN COUNT 0",
            "BZPOPMIN l1 nan",
            "FLUSHALL");

    /// Since 7.2 a client that waits for entries of a group gets the same error as one that does not.
    private static final String GONE_IN_7_0 = "UNBLOCKED the stream key no longer exists";

    private static final String GONE = "NOGROUP No such key 'x1' or consumer group 'g' in XREADGROUP with GROUP option";

    private static RedisServer redis;
    private static RunningNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, StartException {
        redis = RedisServer.start(Files.createDirectory(folder.resolve("redis")));
        node = RunningNode.start(folder.resolve("node"), "durability=buffered");
    }

    @AfterAll
    static void stop() throws IOException {
        redis.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2", "3, 2", "4, 2", "5, 2", "6, 2", "1, 3", "7, 3", "8, 3", "9, 3"})
    void waitingClientsGetTheSame(int sequence, int protocol) throws IOException {
        long seed = ComparisonSeed.FIRST + sequence - 1;
        List<List<String>> expected = replies(redis.port(), seed, protocol);
        List<List<String>> actual = replies(node.port(), seed, protocol);
        for (int client = 0; client < CLIENTS; client++) {
            for (int i = 0;
                    i < Math.min(actual.get(client).size(), expected.get(client).size());
                    i++) {
                assertThat(actual.get(client).get(i))
                        .as("reply %s to client %s", i, client)
                        .isEqualTo(expected.get(client).get(i));
            }
        }
        assertThat(actual).isEqualTo(expected);
    }

    /// All replies to each client, after a sequence of requests in which each begins when the one before it is
    /// answered or waits.
    private static List<List<String>> replies(int port, long seed, int protocol) throws IOException {
        var random = new SplittableRandom(seed);
        try (var control = new RespClient(port)) {
            control.call("FLUSHALL");
            List<Client> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) clients.add(new Client(port, protocol));
            for (int step = 0; step < STEPS; step++) {
                Client client = clients.get(random.nextInt(CLIENTS));
                // The last client never waits, so that there is always one that can push.
                boolean isBlocking = random.nextInt(3) > 0 && client != clients.getLast();
                List<String> some = isBlocking ? BLOCKING : OTHERS;
                String request = some.get(random.nextInt(some.size()));
                if (!redis.version().isFollowed() && request.endsWith("+")) continue; // since 7.4
                if (client.isBlocked(control)) continue;
                for (String each : request.split(" \\| ", -1)) client.ask(each, control);
            }
            for (Client client : clients) client.unblock(control, random.nextBoolean());
            List<List<String>> replies = new ArrayList<>();
            for (Client client : clients) {
                replies.add(client.replies);
                client.close();
            }
            return replies;
        }
    }

    /// A connection whose replies are kept as they arrive, byte by byte.
    private static final class Client implements AutoCloseable {
        private final Socket socket;
        private final InputStream in;
        private final String id;
        private final List<String> replies = new ArrayList<>();
        private String unanswered = "";

        Client(int port, int protocol) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            in = new BufferedInputStream(socket.getInputStream());
            send("HELLO " + protocol);
            reply();
            send("CLIENT ID");
            id = reply().substring(1).strip();
        }

        private void send(String request) throws IOException {
            socket.getOutputStream().write((request + "\r\n").getBytes(ISO_8859_1));
        }

        void ask(String request, RespClient control) throws IOException {
            send(request);
            unanswered = request;
            boolean isQuick = !BLOCKING.contains(request) || request.contains("0.01");
            if (isQuick) hear();
            else isBlocked(control);
        }

        private void hear() throws IOException {
            replies.add(unanswered + ": " + reply().replace(GONE_IN_7_0, GONE));
            unanswered = "";
        }

        private String reply() throws IOException {
            String line = line();
            int length = "$*%".indexOf(line.charAt(0)) < 0 ? 0 : Integer.parseInt(line.substring(1));
            if (line.startsWith("%")) length *= 2;
            var reply = new StringBuilder(line).append(' ');
            if (line.startsWith("$") && length >= 0) return reply.append(line()).toString(); // without line breaks
            for (int i = 0; i < length; i++) reply.append(reply()).append(' ');
            return reply.toString();
        }

        private String line() throws IOException {
            var line = new StringBuilder();
            for (int next; (next = in.read()) != '\n'; ) {
                if (next < 0) throw new IOException("closed");
                if (next != '\r') line.append((char) next);
            }
            return line.toString();
        }

        /// Waits until the last request is answered, or the server says that it waits.
        boolean isBlocked(RespClient control) throws IOException {
            if (unanswered.isEmpty()) return false;
            String name =
                    " cmd=" + unanswered.substring(0, unanswered.indexOf(' ')).toLowerCase(Locale.ROOT) + " ";
            while (in.available() == 0) {
                String line = control.text("CLIENT", "LIST", "ID", id);
                if (line.contains(" flags=b ") && line.contains(name)) return true;
            }
            hear();
            return false;
        }

        void unblock(RespClient control, boolean asError) throws IOException {
            if (!isBlocked(control)) return;
            assertThat(control.call("CLIENT", "UNBLOCK", id, asError ? "ERROR" : "TIMEOUT"))
                    .isEqualTo(1L);
            hear();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
