package io.quorate.core.log;

import java.util.function.LongSupplier;

/// The clock by which a leader times the leases that it holds: the monotonic one, plus all forward steps of the wall
/// clock. The monotonic clock stands still while a machine is suspended, and a lease would outlast its grant.
public final class LeaseClock implements LongSupplier {
    /// Smaller differences are the time between the two readings, or drift.
    private static final long STEP_NANOS_MIN = 5_000_000;

    private final LongSupplier monotonicNanos;
    private final LongSupplier wallMicros;

    /// The wall clock minus the monotonic one after the last step.
    private long offsetNanos;

    private long skippedNanos;

    public LeaseClock(LongSupplier monotonicNanos, LongSupplier wallMicros) {
        this.monotonicNanos = monotonicNanos;
        this.wallMicros = wallMicros;
        offsetNanos = wallMicros.getAsLong() * 1_000 - monotonicNanos.getAsLong();
    }

    @Override
    public long getAsLong() {
        long now = monotonicNanos.getAsLong();
        long step = wallMicros.getAsLong() * 1_000 - now - offsetNanos;
        if (Math.abs(step) >= STEP_NANOS_MIN) {
            offsetNanos += step;
            skippedNanos += Math.max(0, step);
        }
        return now + skippedNanos;
    }
}
