package io.quorate.storage;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Decides whether the shard's thread makes calls itself that the kernel's page cache usually answers.
///
/// Such a call takes less time than two thread switches. One that waits for the disk takes far longer, and nobody can
/// tell beforehand which it will be. So the shard's thread tries, and pauses when its calls have been slow. It waits
/// for the disk for about 1 % of its time, unless single calls take more than a tenth of a second.
///
/// For the shard's thread only.
public final class DiskPatience {
    /// Length of a pause, as a multiple of the time that the slow calls have taken.
    private static final int PAUSE_FACTOR = 100;
    /// Longest pause, so that one stall of the machine has no lasting effect.
    private static final long PAUSE_NANOS_MAX = 10_000_000_000L;

    /// Time beyond the allowance at which a pause begins whatever the cause.
    private static final long STALL_NANOS = 50_000_000;

    private final long allowedNanos;
    private final long excessNanosMax;
    private final LongSupplier nanoTime;
    private final BooleanSupplier isDiskToBlame;

    /// Time that the last calls have taken beyond their allowance.
    private long excessNanos;

    private long pauseEndNanos;
    private long beganNanos;

    /// @param allowedNanos time that a call may take on average
    /// @param excessNanosMax time beyond that, of successive calls together, at which a pause begins
    /// @param nanoTime a monotonic clock
    public DiskPatience(long allowedNanos, long excessNanosMax, LongSupplier nanoTime) {
        this(allowedNanos, excessNanosMax, nanoTime, () -> true);
    }

    /// As above, for calls that are also slow for other causes.
    ///
    /// @param isDiskToBlame asked after slow calls; false if a pause would not help
    public DiskPatience(long allowedNanos, long excessNanosMax, LongSupplier nanoTime, BooleanSupplier isDiskToBlame) {
        this.isDiskToBlame = isDiskToBlame;
        this.allowedNanos = allowedNanos;
        this.excessNanosMax = excessNanosMax;
        this.nanoTime = nanoTime;
        pauseEndNanos = nanoTime.getAsLong();
    }

    /// Begins a call, unless there is a pause.
    ///
    /// @return true if the call may be made; [#end()] must follow then
    public boolean begin() {
        beganNanos = nanoTime.getAsLong();
        return beganNanos - pauseEndNanos >= 0;
    }

    /// Ends the call.
    ///
    /// @return its duration, nanoseconds
    public long end() {
        long now = nanoTime.getAsLong();
        excessNanos = Math.max(0, excessNanos + now - beganNanos - allowedNanos);
        if (excessNanos >= excessNanosMax) {
            if (excessNanos >= STALL_NANOS || isDiskToBlame.getAsBoolean()) {
                pauseEndNanos = now + Math.min(PAUSE_FACTOR * excessNanos, PAUSE_NANOS_MAX);
            }
            excessNanos = 0;
        }
        return now - beganNanos;
    }
}
