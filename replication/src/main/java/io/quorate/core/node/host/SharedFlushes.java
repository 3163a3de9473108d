package io.quorate.core.node.host;

import io.quorate.core.store.OrderedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Flushes the store behind new and dropped copies. In a busy cluster several of them share a flush: each makes a small
/// file, and a dozen files a large compaction.
final class SharedFlushes {
    /// Longest wait of a new copy, whose leader keeps its log meanwhile.
    static final long NEW_COPY_NANOS = 8_000_000_000L;

    /// Longest wait of a dropped copy. Only a new copy of the same partition on this node would wait for it.
    static final long DROPPED_COPY_NANOS = 4 * NEW_COPY_NANOS;

    private final LongSupplier nowNanos;
    private final Bandwidth bandwidth;
    private final List<Consumer<OrderedStore.Outcome>> waiting = new ArrayList<>();

    SharedFlushes(LongSupplier nowNanos, Bandwidth bandwidth) {
        this.nowNanos = nowNanos;
        this.bandwidth = bandwidth;
    }

    /// @param periodNanos in a busy cluster the flush is at the next multiple of this time, or earlier; 0 for at once
    void flush(
            OrderedStore store,
            long periodNanos,
            BiConsumer<Long, Runnable> schedule,
            Consumer<OrderedStore.Outcome> then) {
        waiting.add(then);
        Runnable flush = () -> {
            if (!waiting.contains(then)) return;
            List<Consumer<OrderedStore.Outcome>> all = List.copyOf(waiting);
            waiting.clear();
            store.flush(outcome -> all.forEach(each -> each.accept(outcome)));
        };
        if (periodNanos == 0 || !bandwidth.isYielding()) flush.run();
        else schedule.accept(periodNanos - Math.floorMod(nowNanos.getAsLong(), periodNanos), flush);
    }
}
