package io.quorate.core.command;

import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.core.Soak;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs short random sequences of commands on Quorate and on a real Redis, which must give the same replies. A sequence
/// with a difference is shortened and printed as lines for `redis-cli`.
///
/// Not drawn or compared:
/// - With Redis 7.0, all that has changed up to 7.4: see `docs/reference/differences.md`.
/// - Ranges of names have no meaning if scores differ, so they are only used on a set with one score.
/// - `SORT` in Redis is misled by an earlier number that was out of range.
/// - Unordered replies are compared as sets, and random ones by their size.
@Tag("slow")
@Tag("seeds")
class SequenceComparisonTest {
    private static final int SEQUENCES = Integer.getInteger("sequences", Soak.count(1_000, 5_000));
    private static final int LENGTH = 50;
    /// Commands for which a failure prints one sequence each.
    private static final int SHOWN = 10;
    private static final long VALUE_BYTES_MAX = 1 << 20;

    @Test
    void shortSequencesAreAnsweredAsRedisAnswersThem(@TempDir Path folder) throws IOException {
        long first = ComparisonSeed.FIRST;
        try (RedisServer redis = RedisServer.start(folder, "--proto-max-bulk-len", "" + VALUE_BYTES_MAX)) {
            SortedMap<String, String> found = new TreeMap<>();
            for (long seed = first; seed < first + SEQUENCES && found.size() < SHOWN; seed++) {
                List<byte[][]> commands = new RandomSequence(seed, redis.version()).next(LENGTH);
                if (seed % 3 == 0) commands = overDatabases(commands, new SplittableRandom(seed));
                CommandRunner.Where where = where(seed);
                String whole = difference(redis, commands, where);
                if (whole.isEmpty()) continue;
                List<byte[][]> shortest = shortened(redis, commands, where);
                String last = new String(shortest.getLast()[0], StandardCharsets.ISO_8859_1);
                found.putIfAbsent(
                        last,
                        "seed " + seed + ", rows in " + where + ":\n" + whole + "\nshortened:\n"
                                + ComparableReply.lines(shortest) + difference(redis, shortest, where));
            }
            if (!found.isEmpty()) fail(String.join("\n\n", found.values()));
        }
    }

    /// Spreads a sequence over the first and the last databases.
    private static List<byte[][]> overDatabases(List<byte[][]> commands, SplittableRandom random) {
        List<byte[][]> all = new ArrayList<>();
        for (byte[][] command : commands) {
            if (random.nextInt(4) == 0) {
                all.add(ofDatabases(random));
                all.add(commands.getFirst()); // the bits have to exist in each database
            }
            all.add(command);
        }
        return all;
    }

    private static byte[][] ofDatabases(SplittableRandom random) {
        String key = "" + (char) ('a' + random.nextInt(4));
        String other = "" + (char) ('a' + random.nextInt(4));
        String database = List.of("0", "1", "2", "15", "0", "1", "2", "16", "-1", "x")
                .get(random.nextInt(random.nextInt(10) == 0 ? 10 : 4));
        String line = switch (random.nextInt(14)) {
            case 0, 1, 2, 3 -> "select " + database;
            case 4, 5 -> "move " + key + " " + database;
            case 6 -> "copy " + key + " " + other + " db " + database;
            case 7 -> "copy " + key + " " + other + " replace db " + database;
            case 12, 13 -> "swapdb " + List.of("0", "1", "2").get(random.nextInt(3)) + " " + database;
            case 8 -> "keys *";
            case 9 -> "exists a b c d";
            case 10 -> random.nextInt(3) > 0 ? "flushdb" : "flushall";
            default -> "dbsize";
        };
        return Arrays.stream(line.split(" "))
                .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
    }

    static CommandRunner.Where where(long seed) {
        var all = CommandRunner.Where.values();
        return all[(int) Long.remainderUnsigned(seed, all.length)];
    }

    /// The first difference in replies; empty if there is none.
    static String difference(RedisServer redis, List<byte[][]> commands, CommandRunner.Where where) throws IOException {
        redis.run("SELECT", "0");
        redis.run("FLUSHALL");
        List<Reply> expected = redis.runAll(commands);
        // Runs that read from disk also work in small pieces.
        boolean isInPieces = where == CommandRunner.Where.DISK || where == CommandRunner.Where.BETWEEN;
        var ours = new CommandRunner(
                where, isInPieces ? new CommandLimits(VALUE_BYTES_MAX, 3, 1 << 27) : CommandLimits.of(VALUE_BYTES_MAX));
        for (int i = 0; i < commands.size(); i++) {
            String there = ComparableReply.of(redis.version(), commands.get(i), expected.get(i));
            String here;
            try {
                here = ComparableReply.of(redis.version(), commands.get(i), ours.run(commands.get(i)));
            } catch (RuntimeException | AssertionError bug) {
                here = "threw " + bug;
            }
            if (!here.equals(there)) return "Redis: " + there + "\nQuorate: " + here;
        }
        return "";
    }

    /// Removes one command after the other, as long as a difference remains.
    static List<byte[][]> shortened(RedisServer redis, List<byte[][]> commands, CommandRunner.Where where)
            throws IOException {
        List<byte[][]> left = new ArrayList<>(commands);
        for (int i = left.size() - 1; i >= 0; i--) {
            List<byte[][]> shorter = new ArrayList<>(left);
            shorter.remove(i);
            if (!difference(redis, shorter, where).isEmpty()) left = shorter;
        }
        return left;
    }
}
