package io.quorate.bench.single;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.single.SingleNodeRow.Command;
import io.quorate.bench.single.SingleNodeRow.Load;
import java.util.List;

/// The rows for millions of keys, and the memory that Quorate gets for them: as much as Redis takes, or 2 GB for more
/// keys than Redis can hold.
///
/// @param keys number of keys
record LargeData(long keys) {
    /// The row that is compared with RocksDB alone.
    static final String PIPELINED_READS = "large GET 32 pipeline 16";

    private static final long KEYS_MIN = 2_000_000;
    private static final long REDIS_KEYS_MAX = 20_000_000;
    private static final long BYTES_WITHOUT_REDIS = 2_000_000_000;
    /// Least memory with which a node starts without a warning.
    private static final long BYTES_MIN = 320L << 20;

    /// True if Redis is measured.
    boolean fitsRedis() {
        return keys <= REDIS_KEYS_MAX;
    }

    /// Quorate's memory, bytes.
    ///
    /// @param redisBytes resident memory of Redis with all keys; 0 if it is not measured
    long memoryBytes(long redisBytes) {
        return redisBytes == 0 ? BYTES_WITHOUT_REDIS : Math.max(BYTES_MIN, redisBytes);
    }

    /// Empty for fewer keys.
    List<SingleNodeRow> rows() {
        if (keys < KEYS_MIN) return List.of();
        return List.of(
                load(PIPELINED_READS, Command.GET, 32, 16, Aim.rate(Side.REDIS, 0.6)),
                load("large GET 64", Command.GET, 64, 1, Aim.rate(Side.REDIS, 0.9)),
                load("large SET 64", Command.SET, 64, 1, Aim.rate(Side.REDIS, 0.85)),
                load("large SET 32 pipeline 16", Command.SET, 32, 16, Aim.rate(Side.REDIS, 0.6)),
                // Last, so that the writes before it have left files to compact.
                load("large GET and SET 64", Command.MIXED, 64, 1, Aim.p99Millis(10)));
    }

    private static SingleNodeRow load(String name, Command command, int connections, int pipeline, Aim<Side> aim) {
        return new Load(name, Durability.BUFFERED, command, connections, pipeline, List.of(aim));
    }
}
