package io.quorate.bench.large;

import io.quorate.bench.load.LoadResult;
import java.util.List;

/// One server's mixed load.
///
/// @param windows of equal length; the server does not run between them
/// @param diskBytes size of the server's files at the end
/// @param writtenBytes bytes that it has written to the disk under the load
/// @param residentBytes its most memory at the end of a window
record LongRun(String server, List<LoadResult> windows, long diskBytes, long writtenBytes, long residentBytes) {
    LongRun {
        windows = List.copyOf(windows);
    }

    double perSecond() {
        return mean(windows);
    }

    /// The rate of the last quarter of the run, as a multiple of that of the first.
    double lastOverFirst() {
        int quarter = Math.max(1, windows.size() / 4);
        return mean(windows.reversed().subList(0, quarter)) / mean(windows.subList(0, quarter));
    }

    /// The median of the windows.
    double p99Micros() {
        double[] all = windows.stream()
                .mapToDouble(window -> window.latency().p99Micros())
                .sorted()
                .toArray();
        return all[all.length / 2];
    }

    double writtenBytesPerRequest() {
        return (double) writtenBytes
                / windows.stream().mapToLong(LoadResult::operations).sum();
    }

    /// Error replies, and reads that have not found their key.
    long errorCount() {
        return windows.stream()
                .mapToLong(window -> window.errorCount() + window.absent())
                .sum();
    }

    private static double mean(List<LoadResult> some) {
        return some.stream()
                .mapToDouble(LoadResult::operationsPerSecond)
                .average()
                .orElseThrow();
    }
}
