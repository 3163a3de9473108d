package io.quorate.core.overload;

import java.util.function.LongSupplier;

/// The number of requests that a node may have under way: as many as it answers in a tenth of a second, or in two
/// round trips more between distant nodes. More would only wait in the queues of other nodes.
final class RequestBudget {
    private static final long DELAY_NANOS = 100_000_000;

    /// After so many periods without a queue, the answers say nothing about what the cluster can do.
    private static final int PERIODS_MAX = 4;

    private static final int STALL_PERIODS = 4;

    private final int least;
    private final int most;
    private final LongSupplier farthestNanos;
    private int size;
    private long answeredCount;
    private long sinceNanos;

    RequestBudget(int least, int most, LongSupplier farthestNanos) {
        this.least = least;
        this.most = most;
        this.farthestNanos = farthestNanos;
        size = least;
    }

    int size() {
        return size;
    }

    /// The time after which an unanswered request waits for a failed node, and not in a queue.
    long stallNanos() {
        return STALL_PERIODS * periodNanos();
    }

    private long periodNanos() {
        return DELAY_NANOS + 2 * farthestNanos.getAsLong();
    }

    void answered(int count) {
        answeredCount += count;
    }

    /// To be called often while requests wait.
    void adapt(long nowNanos) {
        long periodNanos = periodNanos();
        long passed = nowNanos - sinceNanos;
        if (passed >= 0 && passed < periodNanos) return;
        if (passed > 0 && passed < PERIODS_MAX * periodNanos)
            size = Math.clamp(answeredCount * periodNanos / passed, least, most);
        answeredCount = 0;
        sinceNanos = nowNanos;
    }
}
