package io.quorate.bench.cores;

/// Amdahl's law, fitted to one measured gain.
///
/// @param gain the rate of so many shards, as a multiple of the rate of one
record Scaling(int shardCount, double gain) {

    /// The share of the work, 0 to 1, that further shards do not speed up.
    double serialShare() {
        return Math.clamp((shardCount / gain - 1) / (shardCount - 1), 0, 1);
    }

    /// The gain of another number of shards, each with a core, if the serial share stays the same.
    double predicted(int count) {
        return 1 / (serialShare() + (1 - serialShare()) / count);
    }
}
