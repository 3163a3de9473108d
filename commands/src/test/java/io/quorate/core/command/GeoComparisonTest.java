package io.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares commands about positions with those of a real Redis.
@Tag("slow")
class GeoComparisonTest {
    private static final int SEQUENCES = 400;
    private static final int LENGTH = 40;

    @Test
    void positionsAreFoundAsRedisFindsThem(@TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder)) {
            for (long seed = ComparisonSeed.FIRST; seed < ComparisonSeed.FIRST + SEQUENCES; seed++) {
                List<byte[][]> commands = new RandomPositions(seed, redis.version()).next(LENGTH);
                CommandRunner.Where where = SequenceComparisonTest.where(seed);
                if (SequenceComparisonTest.difference(redis, commands, where).isEmpty()) continue;
                List<byte[][]> shortest = SequenceComparisonTest.shortened(redis, commands, where);
                assertThat(SequenceComparisonTest.difference(redis, shortest, where))
                        .as("seed %d, rows in %s:%n%s", seed, where, ComparableReply.lines(shortest))
                        .isEmpty();
            }
        }
    }
}
