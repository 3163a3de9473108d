package io.quorate.bench.large;

import java.nio.file.Path;
import java.time.Duration;

/// The options of [LargeBenchmark].
///
/// @param launcher path of the script `quorate`
/// @param memoryBytes of each server
/// @param length of each server's mixed load
/// @param folder for the servers' data; decides which disk is measured
public record LargeOptions(String launcher, long keyCount, long memoryBytes, Duration length, Path folder) {
    private static final long MEGABYTES_MIN = 1_000;

    /// @throws IllegalArgumentException if a number is out of its range
    public LargeOptions {
        if (keyCount < 1) throw new IllegalArgumentException("--keys must be at least 1");
        if (memoryBytes < MEGABYTES_MIN * 1_000_000)
            throw new IllegalArgumentException("--megabytes must be at least " + MEGABYTES_MIN);
        if (length.toSeconds() < 1) throw new IllegalArgumentException("--minutes must be at least 0.02");
    }
}
