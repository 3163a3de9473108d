package io.quorate.core.store;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The changes of one command or transaction, in order. They take effect together or not at all. The entries of
/// a partition's log are write sets.
///
/// Format: `| time u64 | keys signed varint | expiring signed varint | count varint | change... |`. A change is
/// `| 0 | row key sized | value sized |` (put), `| 1 | row key sized |` (delete) or `| 2 | from sized | to
/// sized |` (delete range).
///
/// @param time hybrid time of the transaction
/// @param keyCountChange number of created keys minus number of deleted keys
/// @param expiringCountChange the same difference for keys with a deadline
/// @param changes applied in this order
public record WriteSet(long time, long keyCountChange, long expiringCountChange, List<Change> changes) {

    /// A change to one row or to a range of rows.
    public sealed interface Change {
        /// A change to one row.
        sealed interface OfRow extends Change {
            /// The row.
            RowKey key();

            /// The new value, not to be changed; [OrderedStore#ABSENT] (by identity) if the row is deleted.
            byte[] newValue();
        }

        /// Creates the row or replaces its value. The array `value` is kept, not copied.
        record Put(RowKey key, byte[] value) implements OfRow {
            @Override
            public byte[] newValue() {
                return value;
            }
        }

        /// Deletes the row.
        record Delete(RowKey key) implements OfRow {
            @Override
            public byte[] newValue() {
                return OrderedStore.ABSENT;
            }
        }

        /// Deletes all rows with `from <= key < to`. In a write set, deletions of ranges come before changes to
        /// rows.
        record DeleteRange(RowKey from, RowKey to) implements Change {
            /// True if the range begins among the elements of a generation. It ends there, too, unless its record
            /// flushes their database.
            public boolean isOfElements() {
                return from.kind() == RowKey.ELEMENT_SPACE && from.bytes().length >= Key.ELEMENT_PREFIX;
            }
        }
    }

    /// Room for the rest of a set of few changes, beside its keys and values. For larger sets, the sink grows.
    private static final int ENCODED_OVERHEAD_BYTES = 64;

    private static final int PUT = 0;
    static final int DELETE = 1;
    private static final int DELETE_RANGE = 2;

    /// True if the changes begin with the deletion of a database.
    public boolean flushes() {
        for (Change change : changes) {
            if (!(change instanceof Change.DeleteRange range)) return false;
            if (!range.isOfElements()) return true;
        }
        return false;
    }

    /// Size of the changed keys and values, bytes.
    public long bytes() {
        long bytes = 0;
        for (Change change : changes) {
            bytes += switch (change) {
                case Change.Put put -> put.key().bytes().length + (long) put.value().length;
                case Change.Delete delete -> delete.key().bytes().length;
                case Change.DeleteRange range ->
                    range.from().bytes().length + (long) range.to().bytes().length;
            };
        }
        return bytes;
    }

    /// Writes the set to the end of a sink.
    public void encode(ByteSink sink) {
        encodeHead(sink);
        for (Change change : changes) encode(change, sink);
    }

    /// Writes the part in front of the changes.
    void encodeHead(ByteSink sink) {
        sink.putLong(time);
        sink.putSignedVarint(keyCountChange);
        sink.putSignedVarint(expiringCountChange);
        sink.putVarint(changes.size());
    }

    static void encode(Change change, ByteSink sink) {
        switch (change) {
            case Change.Put put -> {
                sink.putByte(PUT);
                sink.putSized(put.key().bytes());
                sink.putSized(put.value());
            }
            case Change.Delete delete -> {
                sink.putByte(DELETE);
                sink.putSized(delete.key().bytes());
            }
            case Change.DeleteRange range -> {
                sink.putByte(DELETE_RANGE);
                sink.putSized(range.from().bytes());
                sink.putSized(range.to().bytes());
            }
        }
    }

    /// Reads an encoded set that this node has made, without a copy of a row.
    ///
    /// @param array the array of `source`
    static void forEachChange(
            byte[] array, ByteSource source, Consumer<ChangedRow> rows, Consumer<Change.DeleteRange> ranges) {
        source.skip(Long.BYTES);
        long _ = source.getVarint();
        long _ = source.getVarint();
        for (int left = source.getCount(2); left > 0; left--) {
            int kind = source.getByte();
            if (kind == DELETE_RANGE) {
                ranges.accept(new Change.DeleteRange(rowKey(source), rowKey(source)));
                continue;
            }
            int keyLength = source.getCount(1);
            int keyFrom = source.position();
            source.skip(keyLength);
            if (kind == DELETE) {
                rows.accept(new ChangedRow(array, keyFrom, keyLength, OrderedStore.ABSENT, 0, 0));
                continue;
            }
            int valueLength = source.getCount(1);
            rows.accept(new ChangedRow(array, keyFrom, keyLength, array, source.position(), valueLength));
            source.skip(valueLength);
        }
    }

    /// The encoded set, for an entry of the log.
    public byte[] toByteArray() {
        var sink = new ByteSink((int) Math.min(bytes() + ENCODED_OVERHEAD_BYTES, ByteSink.BYTES_MAX));
        encode(sink);
        return sink.toByteArray();
    }

    /// The hybrid time of an encoded set.
    public static long timeOf(byte[] encoded) {
        return new ByteSource(encoded).getLong();
    }

    /// Reads what [#encode(ByteSink)] wrote.
    ///
    /// @throws MalformedException if the bytes are not a write set
    public static WriteSet decode(ByteSource source) {
        long time = source.getLong();
        long keyCountChange = source.getSignedVarint();
        long expiringCountChange = source.getSignedVarint();
        int count = source.getCount(2);
        List<Change> changes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int kind = source.getByte();
            changes.add(
                    switch (kind) {
                        case PUT -> new Change.Put(rowKey(source), source.getSized());
                        case DELETE -> new Change.Delete(rowKey(source));
                        case DELETE_RANGE -> new Change.DeleteRange(rowKey(source), rowKey(source));
                        default -> throw new MalformedException("a change of the unknown kind " + kind);
                    });
        }
        return new WriteSet(time, keyCountChange, expiringCountChange, changes);
    }

    private static RowKey rowKey(ByteSource source) {
        byte[] bytes = source.getSized();
        if (bytes.length == 0) throw new MalformedException("an empty row key");
        return new RowKey(bytes);
    }
}
