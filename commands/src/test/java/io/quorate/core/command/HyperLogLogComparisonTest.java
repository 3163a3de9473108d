package io.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares estimates with those of a real Redis, also across `DUMP` and `RESTORE`.
@Tag("slow")
class HyperLogLogComparisonTest {
    private static final int SEQUENCES = 60;
    private static final int LENGTH = 40;

    @Test
    void elementsAreCountedAsRedisCountsThem(@TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder)) {
            for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + SEQUENCES; seed++) {
                List<byte[][]> commands = new RandomCounts(seed).next(LENGTH);
                CommandRunner.Where where = SequenceComparisonTest.where(seed);
                assertThat(SequenceComparisonTest.difference(redis, commands, where))
                        .as("seed %d, rows in %s", seed, where)
                        .isEmpty();
            }
        }
    }

    @Test
    void valuesArePassedOnInBothDirections(@TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder)) {
            var random = new SplittableRandom(ComparisonSeed.FIRST);
            var ours = new CommandRunner(CommandRunner.Where.STORE, CommandLimits.of(1 << 20));
            for (int size : new int[] {0, 1, 10, 300, 2_000, 40_000}) {
                byte[][] add = new byte[size + 2][];
                add[0] = bytes("PFADD");
                add[1] = bytes("k");
                for (int i = 0; i < size; i++) add[i + 2] = bytes("" + random.nextLong());
                redis.run("DEL", "k");
                ours.run(bytes("DEL"), bytes("k"));
                redis.run(add);
                ours.run(add);
                Reply count = redis.run("PFCOUNT", "k");
                byte[] theirs = ((Reply.Bulk) redis.run("GET", "k")).bytes();
                Reply.Bulk own = (Reply.Bulk) ours.run(bytes("GET"), bytes("k"));
                redis.run(bytes("SET"), bytes("k"), own.bytes().length == own.length() ? own.bytes() : copy(own));
                ours.run(bytes("SET"), bytes("k"), theirs);
                assertThat(Transcript.print(redis.run("PFCOUNT", "k"))).isEqualTo(Transcript.print(count));
                assertThat(Transcript.print(ours.run(bytes("PFCOUNT"), bytes("k"))))
                        .isEqualTo(Transcript.print(count));
            }
        }
    }

    private static byte[] copy(Reply.Bulk bulk) {
        return Arrays.copyOfRange(bulk.bytes(), bulk.offset(), bulk.offset() + bulk.length());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
