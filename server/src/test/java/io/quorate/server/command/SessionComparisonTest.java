package io.quorate.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RedisServer;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Generated sequences of commands that change the state of a connection or of the server get the same bytes from a
/// real Redis and from a node: loaded scripts and functions, databases, tracking.
@Tag("slow")
class SessionComparisonTest {
    private static final int SEQUENCES = Integer.getInteger("sequences", 100);
    private static final int LENGTH = 30;
    private static final String NAME = "compared";

    private static final List<String> SCRIPTS = List.of(
            "return redis.call('get', KEYS[1])",
            "return redis.call('incr', KEYS[1])",
            "#!lua flags=no-writes\nreturn redis.call('exists', KEYS[1])",
            "#!lua\nreturn redis.call('del', KEYS[1])");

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
    @ValueSource(strings = {"2", "3"})
    void loadedScriptsAndFunctionsDoTheSame(String protocol) throws IOException {
        compare(protocol, random -> random.nextBoolean() ? ofScripts(random) : ofFunctions(random));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void databasesDoTheSame(String protocol) throws IOException {
        compare(protocol, random -> random.nextBoolean() ? ofDatabases(random) : ofKeys(random));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void trackingTellsTheSame(String protocol) throws IOException {
        compare(protocol, random -> random.nextInt(3) == 0 ? ofTracking(random) : ofKeys(random));
    }

    private static List<String> ofScripts(SplittableRandom random) {
        String script = SCRIPTS.get(random.nextInt(SCRIPTS.size()));
        return switch (random.nextInt(8)) {
            case 0 -> List.of("SCRIPT", "LOAD", script);
            case 1 -> List.of("SCRIPT", "EXISTS", hash(script), hash(SCRIPTS.getFirst()));
            case 2 -> List.of("SCRIPT", oneOf(random, "FLUSH", "KILL"));
            case 3 -> List.of(oneOf(random, "EVAL", "EVAL_RO"), script, "1", key(random));
            default -> List.of(oneOf(random, "EVALSHA", "EVALSHA_RO"), hash(script), "1", key(random));
        };
    }

    /// Each library has one function, because Redis lists several in no fixed order.
    private static List<String> ofFunctions(SplittableRandom random) {
        String library = oneOf(random, "one", "two");
        String function = oneOf(random, "f", "g");
        String source = "#!lua name=%s\nredis.register_function{function_name='%s', flags={%s}, callback=%s}"
                .formatted(
                        library,
                        function,
                        oneOf(random, "", "'no-writes'"),
                        "function(keys) return redis.call('" + oneOf(random, "get", "incr") + "', keys[1]) end");
        return switch (random.nextInt(10)) {
            case 0, 1 -> List.of("FUNCTION", "LOAD", source);
            case 2 -> List.of("FUNCTION", "LOAD", "REPLACE", source);
            case 3 -> List.of("FUNCTION", "DELETE", library);
            case 4 -> List.of("FUNCTION", "LIST", "LIBRARYNAME", library, "WITHCODE");
            case 5 -> List.of("FUNCTION", oneOf(random, "STATS", "KILL", "FLUSH"));
            default -> List.of(oneOf(random, "FCALL", "FCALL_RO"), function, "1", key(random));
        };
    }

    private static List<String> ofDatabases(SplittableRandom random) {
        String database = oneOf(random, "0", "1", "2", "0", "1", "2", "16", "x");
        return switch (random.nextInt(8)) {
            case 0, 1 -> List.of("SELECT", database);
            case 2, 3 -> List.of("MOVE", key(random), database);
            case 4 -> List.of("COPY", key(random), key(random), "DB", database);
            case 5 -> List.of("SWAPDB", oneOf(random, "0", "1"), database);
            default -> List.of(oneOf(random, "DBSIZE", "DBSIZE", "FLUSHDB"));
        };
    }

    /// Without `BCAST`, whose messages come at no fixed place among the replies, and without `NOLOOP` and `OFF`,
    /// which differ on purpose (docs/reference/differences.md).
    private static List<String> ofTracking(SplittableRandom random) {
        String words = switch (random.nextInt(6)) {
            case 0, 1 -> "TRACKING ON" + oneOf(random, "", " OPTIN", " OPTOUT");
            case 2 -> oneOf(random, "TRACKINGINFO", "GETREDIR");
            default -> "CACHING " + oneOf(random, "YES", "NO");
        };
        return List.of(("CLIENT " + words).split(" "));
    }

    private static List<String> ofKeys(SplittableRandom random) {
        return List.of(oneOf(random, "GET", "GET", "EXISTS", "INCR", "INCR", "DEL"), key(random));
    }

    private static String key(SplittableRandom random) {
        return oneOf(random, "a", "b", "c");
    }

    private static String oneOf(SplittableRandom random, String... words) {
        return words[random.nextInt(words.length)];
    }

    private static String hash(String script) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(script.getBytes(ISO_8859_1)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private static void compare(String protocol, Function<SplittableRandom, List<String>> next) throws IOException {
        for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + SEQUENCES; seed++) {
            var random = new SplittableRandom(seed);
            List<List<String>> commands = new ArrayList<>();
            for (int i = 0; i < LENGTH; i++) commands.add(next.apply(random));
            assertThat(replies(node.port(), protocol, commands))
                    .as("seed %d: %s", seed, commands)
                    .isEqualTo(replies(redis.port(), protocol, commands));
        }
    }

    /// What a server sends for commands in a new connection. Each is sent when the one before it is answered.
    private static String replies(int port, String protocol, List<List<String>> commands) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            var in = new BufferedInputStream(socket.getInputStream());
            ask(
                    socket,
                    in,
                    "HELLO " + protocol + " SETNAME " + NAME + "\r\nFLUSHALL\r\nSCRIPT FLUSH\r\nFUNCTION FLUSH\r\n");
            var replies = new StringBuilder();
            for (List<String> words : commands) {
                var request = new StringBuilder("*" + words.size() + "\r\n");
                for (String word : words) request.append("$" + word.length() + "\r\n" + word + "\r\n");
                replies.append(ask(socket, in, request.toString()));
            }
            return replies.toString();
        }
    }

    /// The reply and the messages behind it. The client's name marks their end: `CLIENT` does not use up `CACHING`.
    private static String ask(Socket socket, InputStream in, String request) throws IOException {
        socket.getOutputStream().write((request + "CLIENT GETNAME\r\n").getBytes(ISO_8859_1));
        var text = new StringBuilder();
        String end = "$" + NAME.length() + "\r\n" + NAME + "\r\n";
        while (text.indexOf(end, text.length() - end.length()) < 0) {
            int next = in.read();
            if (next < 0) throw new EOFException(text.toString());
            text.append((char) next);
        }
        return text.substring(0, text.length() - end.length());
    }
}
