package io.quorate.core.shard.partition;

import io.quorate.core.rule.Rule;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.WriteSet;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The keys that a copy of a partition owns, by the map of its node, and how far its log has followed that map.
///
/// Rows of other keys are strays: they are on their way here, or have left.
public final class Ownership {
    /// Delay before a row that cannot be read is tried again.
    private static final long RETRY_NANOS = 500_000_000;

    private record Written(long offset, SpanRow row) {}

    private final int partition;
    private final PartitionContext parts;

    /// The newest versions of the [SpanRow], back to one that can no longer be cut off.
    private final ArrayDeque<Written> written = new ArrayDeque<>();

    /// The row as the store had it; null while it is being read.
    private @Nullable SpanRow stored = SpanRow.NONE;

    private long loadCount;

    /// Null on a single node, which owns all keys.
    private @Nullable SlotMap map;

    Ownership(int partition, PartitionContext parts) {
        this.partition = partition;
        this.parts = parts;
    }

    /// Makes the partition one of a cluster.
    public void follow(SlotMap its) {
        map = its;
        load(parts.store().applied(partition));
    }

    /// Forgets the row, because the store has other rows.
    void load(OrderedStore.Applied mark) {
        written.clear();
        loadCount++;
        stored = map == null || mark.lsn() == 0 ? SpanRow.NONE : null;
        if (stored == null) read(loadCount);
    }

    private void read(long count) {
        if (count != loadCount) return;
        parts.store().fetch(partition, SpanRow.KEY, fetched -> {
            if (!(fetched instanceof OrderedStore.Fetched.Value<byte[]>(byte[] value)))
                parts.env().schedule(RETRY_NANOS, () -> read(count));
            else if (count == loadCount) stored = SpanRow.decode(value);
        });
    }

    /// @param appliedOffset the records up to here stay
    void wrote(long offset, WriteSet writeSet, long appliedOffset) {
        // A record that changes the row does so last.
        if (!(writeSet.changes().getLast() instanceof WriteSet.Change.Put put)
                || !put.key().equals(SpanRow.KEY)) return;
        if (!written.isEmpty() && written.getLast().offset() <= appliedOffset) {
            while (written.size() > 1) written.removeFirst();
        }
        written.add(new Written(offset, SpanRow.decode(put.value())));
    }

    void cutAfter(long offset) {
        written.removeIf(each -> each.offset() > offset);
    }

    /// The row in the newest state; null while it is being read.
    public @Nullable SpanRow row() {
        return written.isEmpty() ? stored : written.getLast().row();
    }

    /// True if the rows and the numbers of keys are those of the span that this node knows.
    public boolean isSettled() {
        SpanRow row = row();
        return map == null || row != null && row.version() == map.spanVersion(partition);
    }

    /// True if the partition is settled, and has no strays.
    public boolean isClean() {
        SpanRow row = row();
        return row != null && !row.hasStrays() && isSettled();
    }

    public boolean owns(byte[] key) {
        return map == null || map.owns(partition, key);
    }

    /// As [Transaction#owning] takes it.
    public @Nullable Predicate<byte[]> filter() {
        return isClean() || !parts.rules().hold(Rule.STRAYS_ARE_HIDDEN) ? null : this::owns;
    }

    /// The slots of the partition by the map; empty if it has none there.
    Optional<SlotRange> slots() {
        return map == null
                ? Optional.empty()
                : map.spanOf(partition).map(span -> new SlotRange(span.firstSlot(), span.slotCount()));
    }
}
