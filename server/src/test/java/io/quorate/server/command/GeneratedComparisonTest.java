package io.quorate.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RandomCounts;
import io.quorate.core.command.RandomPositions;
import io.quorate.core.command.RandomSequence;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RespConnection;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Generated sequences get the same replies, of the same types, from a real Redis and from a node, in both versions of
/// the protocol: sent by a client, and called by scripts and functions.
@Tag("slow")
@Tag("seeds")
class GeneratedComparisonTest {
    private static final int SEQUENCES = Integer.getInteger("sequences", Soak.count(60, 300));
    private static final int LENGTH = 40;
    private static final CommandTable COMMANDS = new CommandTable(DataCommands.all(CommandLimits.of(1 << 20)));

    /// What a script does with the command in its arguments.
    private static final List<String> SCRIPTS = List.of(
            "return redis.call(unpack(ARGV))",
            "return redis.pcall(unpack(ARGV))",
            "redis.setresp(3) return redis.call(unpack(ARGV))",
            "redis.setresp(3) return redis.pcall(unpack(ARGV))",
            "local reply = redis.pcall(unpack(ARGV)) return type(reply) == 'table' and reply.err or reply");

    private static final String LIBRARY = """
            #!lua name=generated
            redis.register_function('call', function(keys, args) return redis.call(unpack(args)) end)
            redis.register_function('typed', function(keys, args)
                redis.setresp(3)
                return redis.pcall(unpack(args))
            end)
            """;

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

    private static List<byte[][]> commands(long seed) {
        return switch ((int) (seed % 10)) {
            case 0 -> new RandomCounts(seed).next(LENGTH);
            case 1, 2 -> new RandomPositions(seed, redis.version()).next(LENGTH);
            default -> new RandomSequence(seed, redis.version()).next(LENGTH);
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void clientsGetTheSame(String protocol) throws IOException {
        try (var ours = new RespConnection(node.port())) {
            greet(ours, protocol);
            for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + SEQUENCES; seed++) {
                List<byte[][]> commands = commands(seed);
                compare(ours, seed, commands, commands);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void scriptsGetTheSame(String protocol) throws IOException {
        try (var ours = new RespConnection(node.port())) {
            greet(ours, protocol);
            redis.run("FUNCTION", "LOAD", "REPLACE", LIBRARY);
            ours.run("FUNCTION", "LOAD", "REPLACE", LIBRARY);
            for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + SEQUENCES; seed++) {
                var random = new SplittableRandom(seed);
                List<byte[][]> commands = commands(seed);
                List<byte[][]> calls = commands.stream()
                        .map(command -> isSort(command) ? command : called(command, random))
                        .toList();
                compare(ours, seed, commands, calls);
            }
        }
    }

    private static void greet(RespConnection ours, String protocol) throws IOException {
        redis.run("HELLO", protocol);
        ours.run("HELLO", protocol);
    }

    /// Redis refuses valid numbers in `SORT` after others: [RedisServer] prevents it where it sees the command.
    private static boolean isSort(byte[][] command) {
        return new String(command[0], ISO_8859_1).startsWith("sort");
    }

    /// A script or function that is called with the keys of a command, and with all its words as arguments.
    private static byte[][] called(byte[][] command, SplittableRandom random) {
        List<byte[]> words = new ArrayList<>();
        switch (random.nextInt(8)) {
            case 0 -> words.addAll(List.of(bytes("FCALL"), bytes("call")));
            case 1 -> words.addAll(List.of(bytes("FCALL"), bytes("typed")));
            default -> words.addAll(List.of(bytes("EVAL"), bytes(SCRIPTS.get(random.nextInt(SCRIPTS.size())))));
        }
        int[] places = COMMANDS.keyPlaces(command);
        words.add(bytes("" + places.length));
        for (int place : places) words.add(command[place]);
        words.addAll(List.of(command));
        return words.toArray(byte[][]::new);
    }

    /// @param commands the commands that the requests carry out
    private static void compare(RespConnection ours, long seed, List<byte[][]> commands, List<byte[][]> requests)
            throws IOException {
        redis.run("FLUSHALL");
        ours.run("FLUSHALL");
        List<Reply> expected = redis.runAll(requests);
        List<Reply> actual = ours.runAll(requests);
        for (int i = 0; i < requests.size(); i++) {
            assertThat(ComparableReply.typed(redis.version(), commands.get(i), actual.get(i)))
                    .as("seed %d:%n%s", seed, ComparableReply.lines(requests.subList(0, i + 1)))
                    .isEqualTo(ComparableReply.typed(redis.version(), commands.get(i), expected.get(i)));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
