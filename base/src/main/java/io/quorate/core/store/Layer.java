package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The newest change to each row by a run of successive records. A layer is dropped as a
/// whole, so rows are never removed from it one by one.
///
/// The records are encoded. A hash table finds their rows, and the order of the rows is kept apart. A large record has
/// a layer of its own, with a [Bulk] instead of both.
final class Layer {
    /// Changes after which a layer is full. The store applies a few layers in one batch.
    static final int CHANGES_MAX = 8_192;
    /// Memory after which a layer is full, bytes.
    static final long BYTES_MAX = 1L << 20;

    /// Memory that a change takes beside the bytes of its key and value, with room for a key that is put in order.
    private static final int CHANGE_BYTES = 160;
    /// Words of the filter: 4 bits for each change. A power of two.
    private static final int HASH_WORDS = CHANGES_MAX * 4 / Long.SIZE;

    /// A deletion of the rows with `from <= key < to`. This layer's versions of those rows may be older or
    /// newer.
    private record Range(RowKey from, RowKey to, long lsn) {
        boolean covers(RowKey key) {
            return key.compareTo(from) >= 0 && key.compareTo(to) < 0;
        }

        boolean contains(Range other) {
            return from.compareTo(other.from) <= 0 && other.to.compareTo(to) <= 0;
        }
    }

    private final Records records;
    private final ChangeTable table;
    private final OrderedKeys keys;

    /// A bit for the hash of each row in the table. For most rows that are not there, the bit is 0. The bits of many
    /// layers stay in the processor's cache; their tables would not.
    private final long[] hashes = new long[HASH_WORDS];

    /// Used instead of the table by the layer of one large record; null otherwise.
    private final @Nullable Bulk bulk;

    /// The deleted ranges that no later range contains.
    private final List<Range> ranges = new ArrayList<>();
    /// All deleted ranges, in the order of their records.
    private final List<Range> allRanges = new ArrayList<>();

    private int changeCount;
    private long bytes;

    /// A layer for records of usual size.
    Layer() {
        this(new Records(), 0, null);
    }

    private Layer(Records records, int expectedRowCount, @Nullable Bulk bulk) {
        this.records = records;
        this.bulk = bulk;
        table = new ChangeTable(records, expectedRowCount);
        keys = new OrderedKeys(records);
    }

    /// A layer for records of usual size, with room for as many records as this layer has.
    Layer next() {
        return new Layer(records.next(), table.count(), null);
    }

    /// A full layer with one large record.
    static Layer ofLarge(long lsn, WriteSet writeSet) {
        var bulk = new Bulk();
        var layer = new Layer(Records.ofOne(lsn, writeSet), 0, bulk);
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> bulk.put(new Version(row.key(), row.newValue(), lsn));
                case WriteSet.Change.DeleteRange range -> layer.deleteRange(range, lsn);
            }
        }
        layer.count(writeSet, writeSet.bytes());
        return layer;
    }

    /// True if the next record belongs into a new layer.
    boolean isFull() {
        return bulk != null || changeCount >= CHANGES_MAX || bytes >= BYTES_MAX;
    }

    /// Approximate memory of the records, bytes.
    long bytes() {
        return bytes;
    }

    /// Sequence number of the newest record. The layer must have one.
    long lastLsn() {
        return records.lsn(records.count() - 1);
    }

    Records records() {
        return records;
    }

    /// Adds a record of usual size.
    ///
    /// @param size [WriteSet#bytes()]
    /// @return number of its changes to rows that the layer has already
    int add(long lsn, WriteSet writeSet, long size) {
        records.begin(lsn, writeSet);
        int repeatedCount = 0;
        for (WriteSet.Change change : writeSet.changes()) {
            int place = records.put(change);
            switch (change) {
                case WriteSet.Change.OfRow row -> {
                    int hash = row.key().hashCode();
                    hashes[wordOf(hash)] |= 1L << hash;
                    if (table.put(row.key(), place)) repeatedCount++;
                    else keys.add(row.key(), place);
                }
                case WriteSet.Change.DeleteRange range -> deleteRange(range, lsn);
            }
        }
        count(writeSet, size);
        return repeatedCount;
    }

    private void count(WriteSet writeSet, long size) {
        changeCount += Math.max(1, writeSet.changes().size());
        bytes += size + (long) CHANGE_BYTES * writeSet.changes().size();
    }

    /// Hides the rows of a range, also those of older layers and of the store. Their memory is freed with the
    /// layer.
    private void deleteRange(WriteSet.Change.DeleteRange change, long lsn) {
        var range = new Range(change.from(), change.to(), lsn);
        ranges.removeIf(range::contains);
        ranges.add(range);
        allRanges.add(range);
    }

    /// The version of a row if a record of this layer has written or deleted the row; otherwise null.
    @Nullable
    Version get(RowKey key) {
        return newerOf(written(key, Long.MAX_VALUE), key, ranges.isEmpty() ? 0 : deletedAt(key));
    }

    /// As [#get], but without the records after `lsn`.
    @Nullable
    Version getAsOf(RowKey key, long lsn) {
        if (lastLsn() <= lsn) return get(key);
        return newerOf(written(key, lsn), key, deletedAt(key, lsn));
    }

    /// @param deletedAt sequence number of a record that deletes a range with the row; 0 if there is none
    private static @Nullable Version newerOf(@Nullable Version version, RowKey key, long deletedAt) {
        // A record deletes ranges before it writes rows, so a row with the same number is newer than the
        // deletion.
        if (deletedAt == 0 || version != null && version.lsn >= deletedAt) return version;
        return new Version(key, OrderedStore.ABSENT, deletedAt);
    }

    private @Nullable Version written(RowKey key, long lsn) {
        if (bulk != null) return lastLsn() <= lsn ? bulk.get(key) : null;
        return mayHave(key) ? table.get(key, lsn) : null;
    }

    private boolean mayHave(RowKey key) {
        int hash = key.hashCode();
        return (hashes[wordOf(hash)] & 1L << hash) != 0;
    }

    private static int wordOf(int hash) {
        return hash >>> 6 & HASH_WORDS - 1;
    }

    /// Number of deleted ranges. A range within another one may be left out.
    int rangeCount() {
        return ranges.size();
    }

    /// Sequence number of the newest record of this layer that deletes a range with this row; 0 if there is
    /// none.
    long deletedAt(RowKey key) {
        long lsn = 0;
        for (Range range : ranges) if (range.covers(key)) lsn = Math.max(lsn, range.lsn());
        return lsn;
    }

    /// As above, but without the records after `lsn`.
    long deletedAt(RowKey key, long lsn) {
        if (lastLsn() <= lsn) return deletedAt(key);
        long deletedAt = 0;
        for (Range range : allRanges) if (range.lsn() <= lsn && range.covers(key)) deletedAt = range.lsn();
        return deletedAt;
    }

    /// The rows with `from <= key < to` that the records have written, in order. Includes deletions of single
    /// rows, but not deletions of ranges.
    Iterator<Version> range(RowKey from, RowKey to) {
        if (bulk != null) return bulk.range(from, to);
        Iterator<RowKey> inOrder = keys.range(from, to);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return inOrder.hasNext();
            }

            @Override
            public Version next() {
                return Objects.requireNonNull(table.get(inOrder.next(), Long.MAX_VALUE));
            }
        };
    }
}
