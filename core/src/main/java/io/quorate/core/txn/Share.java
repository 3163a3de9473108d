package io.quorate.core.txn;

import io.quorate.core.codec.Fields;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;

/// The writes of a transaction in one partition.
///
/// @param writes their time is unused
/// @param newCount the generations 1 to this number stand for new ones, which the partition's leader gives out
/// @param counts the difference to the partition's [DatabaseCounts]: other writes change them meanwhile
/// @param feeds see [FeedNotes.Recorder#digest]; 0 if the coordinator knows no change feed
public record Share(WriteSet writes, int newCount, DatabaseCounts counts, long feeds) {
    /// The stamp of the events among the writes, which come last; 0 if there are none.
    public long stamp() {
        return !writes.changes().isEmpty()
                        && writes.changes().getLast() instanceof WriteSet.Change.Put put
                        && FeedRows.isEvent(put.key())
                ? FeedRows.placeOf(put.key()).stamp()
                : 0;
    }

    /// The same writes with real generations.
    ///
    /// @param first the first of [#newCount] unused generations
    public Share withGenerations(long first) {
        if (newCount == 0) return this;
        List<WriteSet.Change> changes = new ArrayList<>(writes.changes().size());
        for (WriteSet.Change change : writes.changes()) {
            changes.add(
                    change instanceof WriteSet.Change.OfRow row
                            ? Generations.map(row, its -> its <= newCount ? first + its - 1 : its)
                            : change);
        }
        return new Share(
                new WriteSet(0, writes.keyCountChange(), writes.expiringCountChange(), changes), 0, counts, feeds);
    }

    /// True if the writes begin with the deletion of a database.
    public boolean flushes() {
        return writes.flushes();
    }

    /// The bytes that the writes count as.
    public long weight() {
        return writes.bytes() + (long) TxnLimits.ROW_BYTES * writes.changes().size();
    }

    void encode(ByteSink sink) {
        writes.encode(sink);
        sink.putVarint(newCount);
        sink.putSized(counts.encode());
        sink.putVarint(0); // the last release names forms of rows here
        if (feeds != 0) sink.putLong(feeds);
    }

    static Share decode(ByteSource source) {
        WriteSet writes = WriteSet.decode(source);
        int newCount = Fields.smallNumber(source);
        DatabaseCounts counts = DatabaseCounts.decode(source.getSized());
        for (int left = source.getCount(1); left > 0; left--) source.getText();
        return new Share(writes, newCount, counts, source.remaining() > 0 ? source.getLong() : 0);
    }
}
