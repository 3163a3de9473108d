package io.quorate.core.membership;

import java.util.Arrays;
import java.util.OptionalLong;

/// The newest measurements of one kind of delay.
public final class RecentDelays {
    /// Age at which a measurement no longer counts.
    public static final long WINDOW_NANOS = 4_000_000_000L;

    /// Fewer measurements say nothing: one of them may be an outlier.
    private static final int COUNT_MIN = 3;

    private final long[] delays;
    private final long[] times;
    private int count;
    private int next;

    /// @param countMax most measurements that are kept
    public RecentDelays(int countMax) {
        delays = new long[countMax];
        times = new long[countMax];
    }

    public void add(long nowNanos, long delayNanos) {
        delays[next] = delayNanos;
        times[next] = nowNanos;
        next = (next + 1) % delays.length;
        count = Math.min(count + 1, delays.length);
    }

    /// The 90th percentile of the recent delays; empty if there are too few.
    public OptionalLong highNanos(long nowNanos) {
        var recent = new long[count];
        int size = 0;
        for (int i = 0; i < count; i++) if (nowNanos - times[i] < WINDOW_NANOS) recent[size++] = delays[i];
        if (size < COUNT_MIN) return OptionalLong.empty();
        Arrays.sort(recent, 0, size);
        return OptionalLong.of(recent[(size - 1) * 9 / 10]);
    }
}
