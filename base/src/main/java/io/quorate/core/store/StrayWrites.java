package io.quorate.core.store;

import org.jspecify.annotations.Nullable;

/// Writes to keys that a partition does not own: those that come by a move, and those that have left. Deadlines, buried
/// generations and the [OrderIndex] follow as for other keys. The numbers of keys do not, and nothing expires.
public final class StrayWrites {
    private final Transaction transaction;
    private final boolean isOrdered;
    private final Writes writes;
    private DatabaseCounts others = DatabaseCounts.NONE;

    /// @param transaction reads the rows, and gives time and generations
    /// @param isOrdered whether the partition is of a range table
    public StrayWrites(Transaction transaction, boolean isOrdered) {
        this.transaction = transaction;
        this.isOrdered = isOrdered;
        writes = new Writes(Long.MAX_VALUE, transaction.rules());
    }

    /// The beginning of a row, after these writes; null if there is no such row.
    public Page.@Nullable Row stored(RowKey row) {
        byte[] own = writes.value(row);
        if (own == null) return transaction.storedRow(row, false);
        return OrderedStore.isAbsent(own) ? null : new Page.Row(row, own, own.length);
    }

    /// Replaces the head of a key.
    ///
    /// @param former the beginning of the head that is stored; null if there is none
    /// @param head null to delete the key
    public void replace(Key key, Page.@Nullable Row former, @Nullable Head head) {
        Head before = former == null ? null : Head.decode(former.value(), former.length());
        if (head != null) writes.putHead(key, before, head);
        else if (before != null) writes.deleteHead(key, before);
        others = others.plus(key.database(), before, head);
        if (isOrdered && (before == null) != (head == null)) OrderIndex.change(key.head(), head != null, this::change);
    }

    /// Changes a row that is no head.
    public void change(WriteSet.Change.OfRow change) {
        if (change instanceof WriteSet.Change.Put put) writes.put(put.key(), put.value());
        else writes.delete(change.key());
    }

    /// The difference that these writes would make to the numbers of keys.
    public SpanRow.Counts counts() {
        return new SpanRow.Counts(writes.keyCountChange(), writes.expiringCountChange(), others);
    }

    public WriteSet writeSet() {
        long time = transaction.writeSet().time();
        return new WriteSet(time, 0, 0, writes.toWriteSet(time).changes());
    }
}
