package io.quorate.storage;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// Decides whether the shard's thread reads a row from RocksDB's files itself.
///
/// A read from the kernel's page cache takes some microseconds, less than two thread switches. A read from the disk
/// takes far longer, and RocksDB cannot tell beforehand which one it will be. So the shard's thread tries, and stops
/// for a while when its reads are slow. It waits for the disk for about 1 % of its time at most.
///
/// For the shard's thread only.
final class InlineReads {
    /// Time that a read may take on average: more than a read from the page cache, less than one from a fast disk.
    static final long ALLOWED_NANOS = 30_000;
    /// Time beyond the allowance at which the reads count as slow. Some tens of reads from a fast disk take so long.
    static final long EXCESS_NANOS_MAX = 3_000_000;
    /// Time for reads in one turn of the shard: some hundred rows. Further ones are left to other threads.
    static final long TURN_NANOS_MAX = 10_000_000;

    /// Length of a pause, as a multiple of the time that the slow reads have taken.
    private static final int PAUSE_FACTOR = 100;
    /// Longest pause, so that one stall of the machine has no lasting effect.
    private static final long PAUSE_NANOS_MAX = 10_000_000_000L;

    private final Executor shard;
    private final LongSupplier nanoTime;

    /// Time that the last reads have taken beyond their allowance.
    private long excessNanos;
    /// Time of the reads in this turn; 0 if there were none.
    private long turnNanos;
    private long pauseEndNanos;
    private long beganNanos;

    /// @param shard runs a task at the end of the shard's turn
    /// @param nanoTime a monotonic clock
    InlineReads(Executor shard, LongSupplier nanoTime) {
        this.shard = shard;
        this.nanoTime = nanoTime;
        pauseEndNanos = nanoTime.getAsLong();
    }

    /// Begins a read, if one may be made now. [#end()] must follow.
    boolean begin() {
        if (turnNanos >= TURN_NANOS_MAX) return false;
        beganNanos = nanoTime.getAsLong();
        return beganNanos - pauseEndNanos >= 0;
    }

    /// Ends the read.
    void end() {
        long now = nanoTime.getAsLong();
        long nanos = Math.max(1, now - beganNanos);
        if (turnNanos == 0) shard.execute(() -> turnNanos = 0);
        turnNanos += nanos;
        excessNanos = Math.max(0, excessNanos + nanos - ALLOWED_NANOS);
        if (excessNanos < EXCESS_NANOS_MAX) return;
        pauseEndNanos = now + Math.min(PAUSE_FACTOR * excessNanos, PAUSE_NANOS_MAX);
        excessNanos = 0;
    }
}
