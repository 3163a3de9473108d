package io.quorate.server.command;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.ComparisonSeed;
import io.quorate.server.BesideRedis;
import io.quorate.server.RunningNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Subscribers of a node get what those of a real Redis get.
@Tag("slow")
class PublishCommandsTest extends BesideRedis {
    private static final int CLIENTS = 4;
    private static final int STEPS = 400;

    private static String lines(String requests) {
        return requests.replace(" | ", "\r\n") + "\r\nQUIT\r\n";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SUBSCRIBE a | GET x | PING | PING hi | PING a b | NOSUCH | GET | MULTI | CLIENT LIST | HELLO 3",
                "SUBSCRIBE a a | PUBLISH a x | RESET | GET x | SUBSCRIBE a | UNSUBSCRIBE | GET x",
                "SSUBSCRIBE a b | SUBSCRIBE c | SUNSUBSCRIBE b | SUNSUBSCRIBE a | UNSUBSCRIBE c | GET x",
                "UNSUBSCRIBE | PUNSUBSCRIBE | SUNSUBSCRIBE | UNSUBSCRIBE a b | PSUBSCRIBE a* | PUNSUBSCRIBE",
                "CLIENT REPLY OFF | SUBSCRIBE a | UNSUBSCRIBE | CLIENT REPLY ON",
                "CLIENT REPLY SKIP | SUBSCRIBE a b | PING | UNSUBSCRIBE b | PING",
                "MULTI | SUBSCRIBE x y | GET x | SUBSCRIBE z | EXEC | PING | GET x",
                "SUBSCRIBE | PSUBSCRIBE | PUBLISH a | PUBLISH a b c | SPUBLISH a | PUBLISH a b | SPUBLISH a b",
                "PUBSUB | PUBSUB foo | PUBSUB NUMPAT a | PUBSUB CHANNELS a b | PUBSUB shardchannels a b",
                "PUBSUB NUMSUB | PUBSUB NUMSUB a b | PUBSUB SHARDNUMSUB a | PUBSUB NUMPAT | PUBSUB CHANNELS | PUBSUB"
                        + " HELP",
                "HELLO 3 | SUBSCRIBE a | PUBSUB CHANNELS | PUBSUB NUMSUB a | GET x | PING | UNSUBSCRIBE",
            })
    void theSameIsAnsweredAsByRedis(String requests) throws IOException {
        String expected = reworded(RunningNode.talk(redis.port(), lines(requests)));
        String got = node.talk(lines(requests));
        assertThat(withoutGreeting(got)).as(requests).isEqualTo(withoutGreeting(expected));
    }

    /// The reply to `HELLO` has versions and connection IDs.
    private static String withoutGreeting(String reply) {
        return reply.startsWith("%") ? reply.substring(reply.indexOf(">3")) : reply;
    }

    /// As Redis since 7.2; Debian's 7.0 puts the message before the reply, and so into the middle of that of `EXEC`.
    @Test
    void ownMessagesFollowTheReply() throws IOException {
        String requests =
                "HELLO 3 | SUBSCRIBE a | SET k v | PUBLISH a 1 | GET k | MULTI | PUBLISH a 2 | SET k w | EXEC | PING";
        redis.requireFollowedVersion();
        theSameIsAnsweredAsByRedis(requests);
        String got = node.talk(lines(requests));
        assertThat(got.substring(got.indexOf(">")).replace("\r\n", " "))
                .isEqualTo(">3 $9 subscribe $1 a :1 +OK :1 >3 $7 message $1 a $1 1 $1 v"
                        + " +OK +QUEUED +QUEUED *2 :1 +OK >3 $7 message $1 a $1 2 +PONG +OK ");
    }

    /// Clients of one server, which take turns.
    private static final class Conversation implements AutoCloseable {
        private final List<Socket> sockets = new ArrayList<>();

        Conversation(int port, boolean[] areThree) throws IOException {
            for (boolean isThree : areThree) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
                if (!isThree) continue;
                send(sockets.size() - 1, "HELLO 3");
                readUntilPong(sockets.size() - 1);
            }
        }

        /// Sends a request, and returns everything that each client has received until then, without its order.
        List<List<String>> say(int client, String request) throws IOException {
            send(client, request);
            List<List<String>> all = new ArrayList<>();
            all.add(readUntilPong(client)); // the message is published before the others ask
            for (int i = 0; i < sockets.size(); i++) all.add(readUntilPong(i));
            return all;
        }

        private void send(int client, String request) throws IOException {
            sockets.get(client).getOutputStream().write((request + "\r\n").getBytes(ISO_8859_1));
        }

        /// Reads until the reply to a `PING` of this step. The words are sorted: Redis orders the channels of a client,
        /// and the patterns that match, by their hashes.
        private List<String> readUntilPong(int client) throws IOException {
            send(client, "PING end-of-step");
            var text = new StringBuilder();
            byte[] bytes = new byte[65536];
            while (text.indexOf("end-of-step\r\n") < 0) {
                int count = sockets.get(client).getInputStream().read(bytes);
                assertThat(count).as(text.toString()).isPositive();
                text.append(new String(bytes, 0, count, ISO_8859_1));
            }
            List<String> words = new ArrayList<>(Arrays.asList(text.toString().split("\r\n")));
            words.sort(null);
            return words;
        }

        @Override
        public void close() throws IOException {
            for (Socket socket : sockets) socket.close();
        }
    }

    private static String draw(SplittableRandom random) {
        String channel = "c" + random.nextInt(4);
        String pattern = new String[] {"c*", "c?", "*", "c[12]", "x*", "\\c1"}[random.nextInt(6)];
        return switch (random.nextInt(14)) {
            case 0 -> "SUBSCRIBE " + channel;
            case 1 -> "SUBSCRIBE " + channel + " c" + random.nextInt(4);
            case 2 -> "UNSUBSCRIBE " + channel;
            case 3 -> "UNSUBSCRIBE";
            case 4 -> "PSUBSCRIBE " + pattern;
            case 5 -> "PUNSUBSCRIBE " + pattern;
            case 6 -> "PUNSUBSCRIBE";
            case 7 -> "SSUBSCRIBE " + channel;
            case 8 -> "SUNSUBSCRIBE " + channel;
            case 9 -> "SPUBLISH " + channel + " s" + random.nextInt(100);
            case 10 -> "PUBSUB NUMSUB c0 c1 c2 c3";
            case 11 -> "PUBSUB " + (random.nextBoolean() ? "NUMPAT" : "CHANNELS " + pattern);
            default -> "PUBLISH " + channel + " m" + random.nextInt(100);
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void eachClientGetsTheSameMessages(int sequence) throws IOException {
        long seed = ComparisonSeed.FIRST + sequence;
        var random = new SplittableRandom(seed);
        boolean[] areThree = new boolean[CLIENTS];
        for (int i = 0; i < CLIENTS; i++) areThree[i] = random.nextBoolean();
        areThree[0] = false;
        areThree[1] = true;
        try (var theirs = new Conversation(redis.port(), areThree);
                var ours = new Conversation(node.port(), areThree)) {
            for (int step = 0; step < STEPS; step++) {
                int client = random.nextInt(CLIENTS);
                String request = draw(random);
                assertThat(ours.say(client, request))
                        .as("seed %d, step %d, client %d: %s", seed, step, client, request)
                        .isEqualTo(theirs.say(client, request));
            }
        }
    }

    private static String ask(String request) throws IOException {
        return node.talk(lines(request));
    }

    /// A subscriber that never reads, and whose socket is full.
    private static Socket deafSubscriber(int messages) throws IOException {
        var deaf = new Socket(InetAddress.getLoopbackAddress(), node.port());
        deaf.getOutputStream().write("SUBSCRIBE deaf\r\n".getBytes(ISO_8859_1));
        await().until(() -> ask("PUBSUB NUMSUB deaf").contains(":1"));
        String publish = "PUBLISH deaf " + "x".repeat(50_000);
        for (int i = 0; i < messages; i += 10) ask(String.join(" | ", Collections.nCopies(10, publish)));
        return deaf;
    }

    @Test
    void subscribersAreATypeOfClients() throws IOException {
        try (var subscriber = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            subscriber.getOutputStream().write("SUBSCRIBE typed\r\n".getBytes(ISO_8859_1));
            await().until(() -> ask("PUBSUB NUMSUB typed").contains(":1"));
            assertThat(ask("CLIENT LIST TYPE pubsub")).contains(" flags=P ", " sub=1 psub=0 ssub=0 ");
            assertThat(ask("CLIENT LIST TYPE normal")).doesNotContain("flags=P");
            assertThat(ask("CLIENT KILL TYPE pubsub")).startsWith(":1");
        }
    }

    @Test
    void aSubscriberThatDoesNotReadIsDisconnectedAtTheLimit() throws IOException {
        ask("CONFIG SET limits.subscriber-bytes 1mb");
        try (Socket _ = deafSubscriber(400)) {
            assertThat(ask("PUBSUB NUMSUB deaf")).contains(":0");
        } finally {
            ask("CONFIG SET limits.subscriber-bytes 32mb");
        }
    }

    @Test
    void aSubscriberThatStaysBehindIsDisconnected() throws IOException {
        ask("CONFIG SET limits.subscriber-lag-bytes 64kb limits.output-stall 1");
        try (Socket _ = deafSubscriber(400)) {
            await().until(() -> ask("PUBSUB NUMSUB deaf").contains(":0"));
        } finally {
            ask("CONFIG SET limits.subscriber-lag-bytes 8mb limits.output-stall 60");
        }
    }
}
