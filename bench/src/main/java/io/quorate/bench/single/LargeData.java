package io.quorate.bench.single;

/// The memory that Quorate gets for millions of keys: as much as Redis takes, or 2 GB for more keys than Redis
/// can hold.
///
/// @param keys number of keys
record LargeData(long keys) {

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
}
