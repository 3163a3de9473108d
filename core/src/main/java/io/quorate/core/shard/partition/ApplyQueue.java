package io.quorate.core.shard.partition;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Records;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// A partition's records on their way from the log to the store, in order.
public final class ApplyQueue {
    /// The records with `from <= index < to`; at least one.
    private static final class Span {
        private final Records records;
        private int from;
        private int to;

        Span(Records records) {
            this.records = records;
            to = records.count();
            from = to - 1;
        }
    }

    /// Describes a partition's log for the store to keep beside the rows: see [OrderedStore.Applied#outline()].
    @FunctionalInterface
    public interface Outline {
        /// @param offset the last record in the rows
        /// @param time the highest time of a record up to `offset`
        byte[] at(long offset, long time);
    }

    private final ArrayDeque<Span> spans = new ArrayDeque<>();
    private OrderedStore.Applied mark;

    /// @param mark the store's mark for the partition
    public ApplyQueue(OrderedStore.Applied mark) {
        this.mark = mark;
    }

    /// Adds the newest record of a layer.
    public void addLast(Records records) {
        Span last = spans.peekLast();
        if (last != null && last.records.equals(records) && last.to == records.count() - 1) last.to++;
        else spans.add(new Span(records));
    }

    /// Offset up to which records were taken for the store.
    long takenOffset() {
        return mark.lsn();
    }

    public boolean isEmpty() {
        return spans.isEmpty();
    }

    /// True if there is a record at or below an offset.
    boolean hasUpTo(long offset) {
        Span first = spans.peek();
        return first != null && first.records.lsn(first.from) <= offset;
    }

    /// Drops the records above an offset.
    ///
    /// @return the figures of these records
    List<Records.Summary> cutAfter(long offset) {
        List<Records.Summary> cut = new ArrayList<>();
        for (Span last; (last = spans.peekLast()) != null && last.records.lsn(last.to - 1) > offset; ) {
            cut.add(last.records.summary(--last.to));
            if (last.to == last.from) spans.removeLast();
        }
        return cut;
    }

    /// Drops all records, because they belong to rows that the store has replaced.
    ///
    /// @param applied the mark of the new rows
    public void goOnFrom(OrderedStore.Applied applied) {
        spans.clear();
        mark = applied;
    }

    /// Moves the oldest settled records into a batch, as far as the batch has room.
    ///
    /// @param partition the partition of this queue
    /// @param settledOffset offset up to which records will never be lost
    public void moveTo(StoreBatch batch, int partition, long settledOffset, Outline outline) {
        long lsn = mark.lsn();
        long keyCount = mark.keyCount();
        long expiringCount = mark.expiringCount();
        long time = mark.time();
        for (Span first; (first = spans.peek()) != null; spans.remove()) {
            int from = first.from;
            for (; first.from < first.to && first.records.lsn(first.from) <= settledOffset; first.from++) {
                Records.Summary record = first.records.summary(first.from);
                if (!batch.hasRoomFor(record.bytes())) break;
                batch.count(record);
                lsn = first.records.lsn(first.from);
                keyCount += record.keyCountChange();
                expiringCount += record.expiringCountChange();
                time = Math.max(time, record.time());
            }
            if (first.from > from) batch.add(partition, first.records.writeSets(from, first.from));
            if (first.from < first.to) break;
        }
        if (lsn == mark.lsn()) return;
        mark = new OrderedStore.Applied(lsn, keyCount, expiringCount, time, outline.at(lsn, time));
        batch.reaches(partition, mark);
    }
}
