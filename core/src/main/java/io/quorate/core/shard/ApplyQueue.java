package io.quorate.core.shard;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.WriteSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// A partition's records on their way from the log to the store, in order.
final class ApplyQueue {
    /// Repeats the number of changes: their list has left the processor's cache by the time that it is needed.
    private record Entry(long offset, WriteSet writeSet, long bytes, int changeCount) {}

    /// Describes a partition's log for the store to keep beside the rows: see [OrderedStore.Applied#outline()].
    @FunctionalInterface
    interface Outline {
        /// @param offset the last record in the rows
        /// @param time the highest time of a record up to `offset`
        byte[] at(long offset, long time);
    }

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private OrderedStore.Applied mark;

    /// @param mark the store's mark for the partition
    ApplyQueue(OrderedStore.Applied mark) {
        this.mark = mark;
    }

    /// @param bytes size of the write set's keys and values
    void add(long offset, WriteSet writeSet, long bytes) {
        entries.add(new Entry(offset, writeSet, bytes, writeSet.changes().size()));
    }

    /// Offset up to which records were taken for the store.
    long takenOffset() {
        return mark.lsn();
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /// True if there is a record at or below an offset.
    boolean hasUpTo(long offset) {
        Entry first = entries.peek();
        return first != null && first.offset() <= offset;
    }

    /// Drops the records above an offset.
    ///
    /// @return the write sets of these records
    List<WriteSet> cutAfter(long offset) {
        List<WriteSet> cut = new ArrayList<>();
        for (Entry last; (last = entries.peekLast()) != null && last.offset() > offset; ) {
            entries.removeLast();
            cut.add(last.writeSet());
        }
        return cut;
    }

    /// Drops all records, because they belong to rows that the store has replaced.
    ///
    /// @param applied the mark of the new rows
    void goOnFrom(OrderedStore.Applied applied) {
        entries.clear();
        mark = applied;
    }

    /// Moves the oldest settled records into a batch, as far as the batch has room.
    ///
    /// @param partition the partition of this queue
    /// @param settledOffset offset up to which records will never be lost
    void moveTo(StoreBatch batch, int partition, long settledOffset, Outline outline) {
        long lsn = mark.lsn();
        long keyCount = mark.keyCount();
        long expiringCount = mark.expiringCount();
        long time = mark.time();
        for (Entry first; (first = entries.peek()) != null && first.offset() <= settledOffset; ) {
            if (!batch.hasRoomFor(first.bytes())) break;
            entries.remove();
            WriteSet writeSet = first.writeSet();
            batch.add(partition, writeSet, first.bytes(), first.changeCount());
            lsn = first.offset();
            keyCount += writeSet.keyCountChange();
            expiringCount += writeSet.expiringCountChange();
            time = Math.max(time, writeSet.time());
        }
        if (lsn == mark.lsn()) return;
        mark = new OrderedStore.Applied(lsn, keyCount, expiringCount, time, outline.at(lsn, time));
        batch.reaches(partition, mark);
    }
}
