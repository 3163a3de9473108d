package io.quorate.core.store;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The row in which a partition's log follows the moves of its keys. Like the [TransactionRows], it outlives
/// `FLUSHALL`, and no backup has it. A partition that has never taken part in a move has none.
///
///     | 3 u8 | 7 u8 |  ->  | version varint | has strays u8 | move u64 | counts |
///
/// @param version the version of the span that the rows and the numbers of keys are of
/// @param hasStrays true if there may be rows of keys that the partition does not own. They are not counted
/// @param move the id of a move that is about to be decided; 0 if there is none
/// @param pending the change to the numbers of keys if that move takes effect
public record SpanRow(long version, boolean hasStrays, long move, Counts pending) {
    public static final RowKey KEY = new RowKey(new byte[] {RowKey.STATE_SPACE, 7});
    public static final SpanRow NONE = new SpanRow(0, false, 0, Counts.NONE);

    private static final int USUAL_BYTES = 32;

    /// A difference to the numbers of keys.
    public record Counts(long keys, long expiring, DatabaseCounts others) {
        public static final Counts NONE = new Counts(0, 0, DatabaseCounts.NONE);

        public Counts plus(Counts more) {
            return new Counts(keys + more.keys, expiring + more.expiring, others.plus(more.others));
        }

        /// The keys of one database, if these are the numbers of a partition.
        public long keyCount(int database) {
            return database == 0 ? keys - others.keyCount() : others.keyCount(database);
        }

        /// The numbers of a partition without those of one database.
        public Counts without(int database) {
            long itsExpiring = database == 0 ? expiring - others.expiringCount() : others.expiringCount(database);
            return new Counts(keys - keyCount(database), expiring - itsExpiring, others.without(database));
        }

        public Counts negated() {
            return new Counts(-keys, -expiring, others.negated());
        }

        public void encode(ByteSink sink) {
            sink.putSignedVarint(keys);
            sink.putSignedVarint(expiring);
            sink.putSized(others.encode());
        }

        public static Counts decode(ByteSource source) {
            return new Counts(
                    source.getSignedVarint(), source.getSignedVarint(), DatabaseCounts.decode(source.getSized()));
        }
    }

    public WriteSet.Change.Put put() {
        var sink = new ByteSink(USUAL_BYTES);
        sink.putVarint(version);
        sink.putByte(hasStrays ? 1 : 0);
        sink.putLong(move);
        pending.encode(sink);
        return new WriteSet.Change.Put(KEY, sink.toByteArray());
    }

    /// @param value that of the row, or [OrderedStore#ABSENT]
    public static SpanRow decode(byte[] value) {
        if (OrderedStore.isAbsent(value)) return NONE;
        var source = new ByteSource(value);
        return new SpanRow(source.getVarint(), source.getByte() == 1, source.getLong(), Counts.decode(source));
    }
}
