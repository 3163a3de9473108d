package io.quorate.core.command.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RandomStreams;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.store.WriteSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StreamsTest {
    private static final int COMMANDS = 4_000;
    private static final long VALUE_BYTES_MAX = 1 << 20;
    private static final int MANY = 200_000;

    /// Streams of some hundred entries, and so of several nodes.
    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void longStreamsBehaveAsInRedis(CommandRunner.Where where, @TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder)) {
            var ours = new CommandRunner(where, VALUE_BYTES_MAX);
            var random = new SplittableRandom(ComparisonSeed.of(where.name()));
            var streams = new RandomStreams(random, () -> random.nextInt(4) == 0 ? "a" : "b", redis.version());
            List<byte[][]> done = new ArrayList<>();
            for (int i = 0; i < COMMANDS; i++) {
                boolean isFilling = random.nextInt(3) > 0;
                byte[][] command =
                        bytes(isFilling ? List.of("xadd", "b", streams.newId(), "n", "" + i) : streams.next());
                compare(command, ours, redis, done);
            }
        }
    }

    /// Newest entries are deleted, and their ids given to new ones, which may come to lie in other nodes.
    ///
    /// Without `XTRIM MINID`: Redis then keeps entries below the lowest id, if their node had a higher one.
    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void idsMayReturnAsInRedis(CommandRunner.Where where, @TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder)) {
            var ours = new CommandRunner(where, VALUE_BYTES_MAX);
            var random = new SplittableRandom(ComparisonSeed.of(where.name()));
            List<byte[][]> done = new ArrayList<>();
            int newest = 1;
            compare(Transcript.arguments("XADD s 1 n 0"), ours, redis, done);
            for (int i = 0; i < COMMANDS; i++) {
                int any = 1 + random.nextInt(newest);
                List<String> lines = new ArrayList<>();
                switch (random.nextInt(200)) {
                    case 0, 1, 2 -> {
                        int back = random.nextInt(Math.min(newest, 250));
                        for (int id = newest - back + 1; id <= newest; id++) lines.add("XDEL s " + id);
                        lines.add("XSETID s " + newest + " MAXDELETEDID 0-1");
                        newest -= back;
                        lines.add("XSETID s " + newest);
                    }
                    case 3, 4, 5, 6, 7, 8 -> lines.add("XDEL s " + any);
                    case 9 -> lines.add("XTRIM s MAXLEN " + random.nextInt(600));
                    case 10 -> lines.add("XTRIM s MAXLEN ~ " + random.nextInt(600));
                    case 11 -> lines.add("XRANGE s " + any + " + COUNT 3");
                    case 12 -> lines.add("XREVRANGE s " + any + " - COUNT 3");
                    default -> lines.add("XADD s " + ++newest + " n " + i);
                }
                lines.add("XINFO STREAM s");
                for (String line : lines) compare(Transcript.arguments(line), ours, redis, done);
            }
        }
    }

    private static void compare(byte[][] command, CommandRunner ours, RedisServer redis, List<byte[][]> done)
            throws IOException {
        done.add(command);
        assertThat(ComparableReply.of(redis.version(), command, ours.run(command)))
                .as(() -> ComparableReply.lines(done.subList(Math.max(0, done.size() - 30), done.size())))
                .isEqualTo(ComparableReply.of(
                        redis.version(),
                        command,
                        redis.runAll(List.<byte[][]>of(command)).getFirst()));
    }

    /// `ENTRIESREAD` may name more entries than there are; Redis then reports a negative lag.
    @Test
    void aLagOfMinusOneIsNotUnknown() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        run(runner, "XADD s 1 name value");
        run(runner, "XGROUP CREATE s g $ ENTRIESREAD 2");
        byte[][] groups = Transcript.arguments("XINFO GROUPS s");
        assertThat(ComparableReply.of(groups, runner.run(groups))).endsWith("\"lag\" :-1]]");
    }

    /// The cost of a command is the number of rows that it writes: it must not grow with the stream.
    @Test
    void eachCommandOnALongStreamWritesAFewRows() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        run(runner, "XGROUP CREATE s g 0 MKSTREAM");
        for (int i = 1; i <= MANY; i++) run(runner, "XADD s " + i + " name value");
        run(runner, "XADD s * name value"); // begins a node
        assertThat(rowsWritten(runner, "XADD s * name value")).isEqualTo(2);
        assertThat(rowsWritten(runner, "XADD s MAXLEN ~ " + MANY + " * name value"))
                .isEqualTo(2);
        assertThat(rowsWritten(runner, "XREADGROUP GROUP g c COUNT 10 STREAMS s >"))
                .isEqualTo(2 * 10 + 2);
        assertThat(rowsWritten(runner, "XACK s g 1 2 3")).isEqualTo(2 * 3 + 2);
        assertThat(rowsWritten(runner, "XCLAIM s g d 0 4")).isEqualTo(3 + 3);
        assertThat(rowsWritten(runner, "XDEL s " + MANY / 2)).isEqualTo(3);
        assertThat(rowsWritten(runner, "XTRIM s MAXLEN " + MANY / 2)).isLessThan(100);
        assertThat(rowsWritten(runner, "XTRIM s MAXLEN 0")).isLessThan(10);
        assertThat(rowsWritten(runner, "XGROUP DESTROY s g")).isEqualTo(3);
    }

    private static int rowsWritten(CommandRunner runner, String line) {
        run(runner, line);
        return runner.lastWrite().map(WriteSet::changes).orElseThrow().size();
    }

    private static void run(CommandRunner runner, String line) {
        assertThat(runner.run(Transcript.arguments(line))).isNotInstanceOf(Reply.Error.class);
    }

    private static byte[][] bytes(List<String> words) {
        return words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
    }

    @Test
    void refusalsAreThoseOfRedis() {
        // Those that Redis 7.0 has, too, are compared with it.
        Transcript.play("""
            > XADD s 1-1 a 1
            "1-1"
            > XREAD STREAMS s t 0
            (error) ERR Unbalanced 'xread' list of streams: for each stream key an ID or '$' must be specified.
            > XREADGROUP GROUP g c STREAMS s t 0
            (error) ERR Unbalanced 'xreadgroup' list of streams: for each stream key an ID or '>' must be specified.
            > XREAD STREAMS s +
            1) 1) "s"
               2) 1) 1) "1-1"
                     2) 1) "a"
                        2) "1"
            > XSETID s 1-0
            (error) ERR The ID specified in XSETID is smaller than the target stream top item
            > XGROUP CREATE s g 0
            OK
            > XREADGROUP GROUP g c STREAMS s +
            (error) ERR The + ID is meaningless in the context of XREADGROUP: you want to read the history of this \
            consumer by specifying a proper ID, or use the > ID to get new messages. The + ID would just return an \
            empty result set.
            > XDEL s 1-1
            (integer) 1
            > XSETID s 1-0
            (error) ERR The ID specified in XSETID is smaller than current max_deleted_entry_id
            > XCLAIM s g c x 1
            (error) ERR Invalid min-idle-time argument for XCLAIM
            > XCLAIM s g c 0 1 IDLE x
            (error) ERR Invalid IDLE option argument for XCLAIM
            > XCLAIM s g c 0 1 JUNK
            (error) ERR Unrecognized XCLAIM option 'JUNK'
            """);
    }

    /// Nobody who follows the stream may miss an entry that was added in front of an id which had been there before.
    @Test
    void idsThatReturnAfterADeletionAreReadInOrder() {
        Transcript.play("""
            > XADD s 5-0 a 1
            "5-0"
            > XADD s 10-0 a 2
            "10-0"
            > XDEL s 10-0
            (integer) 1
            > XSETID s 10-0 MAXDELETEDID 5-0
            OK
            > XSETID s 6-0
            OK
            > XADD s 7-0 a 3
            "7-0"
            > XADD s 10-0 a 4
            "10-0"
            > XREAD COUNT 1 STREAMS s 5-0
            1) 1) "s"
               2) 1) 1) "7-0"
                     2) 1) "a"
                        2) "3"
            """);
    }

    /// Entries that were removed as a whole node have rows until the sweep comes. It must not delete new ones.
    @Test
    void idsThatReturnAfterATrimAreNotSwept() {
        Transcript.play("""
            > XADD s 5-0 a 1
            "5-0"
            > XGROUP CREATE s g 0
            OK
            > XREADGROUP GROUP g c STREAMS s >
            1) 1) "s"
               2) 1) 1) "5-0"
                     2) 1) "a"
                        2) "1"
            > XTRIM s MAXLEN 0
            (integer) 1
            > XSETID s 1-0
            OK
            > XADD s 5-0 a 2
            "5-0"
            > XRANGE s - +
            1) 1) "5-0"
               2) 1) "a"
                  2) "2"
            > XPENDING s g - + 10
            1) 1) "5-0"
               2) "c"
               3) (integer) 0
               4) (integer) 1
            """);
    }
}
