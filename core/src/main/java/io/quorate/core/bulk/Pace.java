package io.quorate.core.bulk;

import java.util.function.LongSupplier;

/// Slows bulk reads down while a node serves other clients. One pace holds for all readers of the node together.
///
/// Each page books time in proportion to its keys, and its reader is told to pause until all booked time has passed.
/// Pages that the shard encodes itself are short meanwhile, because other clients may have to wait for one.
public final class Pace {
    /// A node is busy if other clients have sent [#BUSY_REQUESTS] within this time: probes and monitors send fewer.
    private static final long WINDOW_NANOS = 100_000_000;

    private static final long BUSY_REQUESTS = 10;

    /// Most keys of such a page on a busy node. Shorter pages cost more in all, because each has a fixed cost.
    private static final int BUSY_PAGE_KEYS = 100;

    /// Longest pause: well below the time after which idle connections are closed.
    private static final long PAUSE_NANOS_MAX = 500_000_000;

    /// Most time that is booked: the longest pause, and the largest page on top.
    private static final long BOOKED_NANOS_MAX = 2 * PAUSE_NANOS_MAX;

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long NANOS_PER_MICRO = 1_000;

    private final LongSupplier nanos;
    private long keysPerSecond;

    /// Start of the present window, and the requests since.
    private long windowNanos;

    private long requestCount;
    private boolean isBusy;

    /// The time up to which pages have booked.
    private long bookedNanos;

    /// @param nanos a monotonic clock
    public Pace(LongSupplier nanos) {
        this.nanos = nanos;
        windowNanos = nanos.getAsLong();
        bookedNanos = windowNanos;
    }

    /// @param keysPerSecond the rate while the node is busy; 0 for no limit
    public void limitTo(long keysPerSecond) {
        this.keysPerSecond = keysPerSecond;
    }

    /// Counts a request that names keys.
    public void onRequest() {
        requestCount++;
    }

    /// True while bulk reads are slowed down.
    public boolean isThrottling() {
        long now = nanos.getAsLong();
        long passed = now - windowNanos;
        if (passed >= WINDOW_NANOS) {
            isBusy = requestCount >= BUSY_REQUESTS * (passed / WINDOW_NANOS);
            windowNanos = now;
            requestCount = 0;
        }
        return isBusy && keysPerSecond > 0;
    }

    /// The number of keys that the next page may look at, of those that its reader asks for. No pause is long enough
    /// for more than these. So if many readers have booked the longest pause, the next one gets a single key.
    public int keysOfPage(int askedCount) {
        if (!isThrottling()) return askedCount;
        if (bookedNanos - nanos.getAsLong() >= PAUSE_NANOS_MAX) return 1;
        return Math.clamp(keysPerSecond * PAUSE_NANOS_MAX / NANOS_PER_SECOND, 1, askedCount);
    }

    /// As [#keysOfPage], for a page that the shard encodes itself.
    public int keysOfShortPage(int askedCount) {
        return isThrottling() ? keysOfPage(Math.min(askedCount, BUSY_PAGE_KEYS)) : askedCount;
    }

    /// Books a page.
    ///
    /// @return the time that its reader should wait before the next page, in microseconds
    public long afterPage(int keyCount) {
        if (!isThrottling()) return 0;
        long now = nanos.getAsLong();
        long pause = Math.max(0, bookedNanos - now) + keyCount * NANOS_PER_SECOND / keysPerSecond;
        bookedNanos = now + Math.min(pause, BOOKED_NANOS_MAX);
        return Math.min(pause, PAUSE_NANOS_MAX) / NANOS_PER_MICRO;
    }
}
