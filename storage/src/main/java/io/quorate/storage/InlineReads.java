package io.quorate.storage;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Decides whether the shard's thread reads a row from RocksDB's files itself: while that is as fast as the kernel's
/// page cache, and until the turn has had its time. A read that has begun takes as long as its row needs, so one large
/// value can exceed the time.
///
/// For the shard's thread only.
final class InlineReads {
    /// Time that a read may take on average: more than a read from the page cache, less than one from a fast disk.
    static final long ALLOWED_NANOS = 30_000;
    /// Time beyond the allowance at which the reads count as slow. Some tens of reads from a fast disk take so long.
    static final long EXCESS_NANOS_MAX = 3_000_000;
    /// Time for reads in one turn of the shard: some hundred rows. Further ones are left to other threads.
    static final long TURN_NANOS_MAX = 10_000_000;

    private final Executor shard;
    private final DiskPatience patience;
    /// Time of the reads in this turn; 0 if there were none.
    private long turnNanos;

    /// @param shard runs a task at the end of the shard's turn
    /// @param nanoTime a monotonic clock
    /// @param hasReadDisk see [DiskWitness]
    InlineReads(Executor shard, LongSupplier nanoTime, BooleanSupplier hasReadDisk) {
        this.shard = shard;
        patience = new DiskPatience(ALLOWED_NANOS, EXCESS_NANOS_MAX, nanoTime, hasReadDisk);
    }

    /// Begins a read, if one may be made now. [#end()] must follow.
    boolean begin() {
        return turnNanos < TURN_NANOS_MAX && patience.begin();
    }

    /// Ends the read.
    void end() {
        if (turnNanos == 0) shard.execute(() -> turnNanos = 0);
        turnNanos += Math.max(1, patience.end());
    }
}
