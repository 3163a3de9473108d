package io.quorate.core.time;

import java.util.Arrays;

/// Counts events, all of them and those of the last minute.
public final class RecentCount {
    private static final int PARTS = 6;
    private static final long PART_NANOS = 10_000_000_000L;

    private final long[] parts = new long[PARTS];
    /// Number of the newest part since the clock's origin.
    private long part = Long.MIN_VALUE;

    private long total;

    /// Counts an event.
    ///
    /// @param nowNanos by a clock that never goes back
    public void add(long nowNanos) {
        advance(nowNanos);
        parts[Math.floorMod(part, PARTS)]++;
        total++;
    }

    private void advance(long nowNanos) {
        long now = Math.floorDiv(nowNanos, PART_NANOS);
        if (part == Long.MIN_VALUE || now - part >= PARTS) Arrays.fill(parts, 0);
        else while (part < now) parts[Math.floorMod(++part, PARTS)] = 0;
        part = now;
    }

    /// Number of events since the start.
    public long total() {
        return total;
    }

    /// Number of events in the last 50 to 60 seconds.
    public long lastMinute(long nowNanos) {
        if (total == 0) return 0;
        advance(nowNanos);
        long sum = 0;
        for (long each : parts) sum += each;
        return sum;
    }
}
