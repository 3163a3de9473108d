package io.quorate.core.shard.gc;

import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import org.jspecify.annotations.Nullable;

/// Decides which rows a `Sweep` reads next and what it does about them, in steps of bounded size.
public interface SweepPlan {
    /// The first step of a sweep, as a scan of rows; null if nothing is due.
    ///
    /// @param nowMillis the shard's time, milliseconds since 1970
    @Nullable
    Scan next(long nowMillis);

    /// Does the work of a step on the rows found. Like a command's body, it may be dropped and repeated.
    void carryOut(Page page, Transaction transaction);

    /// The step after the one that has found and handled this page; null if nothing more is due.
    @Nullable
    Scan next(Page page, long nowMillis);

    /// Learns that a step has failed, and stays due.
    void abandon();

    /// Takes note of a write. Writes of heads and elements alone may be left out.
    void wrote(WriteSet writeSet);

    /// Forgets all it knows about the rows, because they were cut or replaced.
    void lookAnew();

    /// Learns that rows have become the partition's own by a move, which earlier sweeps have passed over.
    default void gainedRows() {}

    /// Learns that the partition's time was rewound: a pause must not last until the former time.
    default void rewound() {}
}
