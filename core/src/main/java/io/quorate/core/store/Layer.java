package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The newest change to each row by a run of successive records. A layer is dropped as a
/// whole, so rows are never removed from it one by one.
///
/// Rows lie in a hash table, and their order is kept apart. A record that would fill a layer has a layer of its own,
/// with a [Bulk] instead of both.
final class Layer {
    /// Changes after which a layer is full. The store applies a few layers in one batch.
    static final int CHANGES_MAX = 8_192;
    /// Memory after which a layer is full, bytes.
    static final long BYTES_MAX = 1L << 20;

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

    private final VersionTable table = new VersionTable();
    private final OrderedKeys keys = new OrderedKeys();

    /// A record with its sequence number.
    record Recorded(long lsn, WriteSet writeSet) {}

    /// A bit for the hash of each row in the table. For most rows that are not there, the bit is 0. The bits of many
    /// layers stay in the processor's cache; their tables would not.
    private final long[] hashes = new long[HASH_WORDS];

    /// Used instead of the table by the layer of one large record; null otherwise.
    private final @Nullable Bulk bulk;

    private final List<Range> ranges = new ArrayList<>();
    /// The records in order, needed when the last ones are cut.
    private final List<Recorded> records = new ArrayList<>();

    private int changeCount;
    private long bytes;
    private long lastLsn;

    /// A layer for records of usual size.
    Layer() {
        this(null);
    }

    private Layer(@Nullable Bulk bulk) {
        this.bulk = bulk;
    }

    /// A layer for one large record.
    static Layer forLargeRecord() {
        return new Layer(new Bulk());
    }

    /// True if the next record belongs into a new layer.
    boolean isFull() {
        return changeCount >= CHANGES_MAX || bytes >= BYTES_MAX;
    }

    /// Approximate memory of the records, bytes.
    long bytes() {
        return bytes;
    }

    /// Sequence number of the newest record.
    long lastLsn() {
        return lastLsn;
    }

    /// The records in order.
    List<Recorded> records() {
        return records;
    }

    /// Adds a record whose changes were already put in.
    ///
    /// @param size memory of its changes, bytes
    void add(long lsn, WriteSet writeSet, long size) {
        records.add(new Recorded(lsn, writeSet));
        lastLsn = lsn;
        changeCount += writeSet.changes().size();
        bytes += size;
    }

    /// @return true if it replaces a version in the table
    boolean put(Version version) {
        if (bulk != null) {
            bulk.put(version);
            return false;
        }
        int hash = version.key.hashCode();
        hashes[wordOf(hash)] |= 1L << hash;
        if (table.put(version)) return true;
        keys.add(version.key);
        return false;
    }

    /// Hides the rows of a range, also those of older layers and of the store. Their memory is freed with the
    /// layer.
    void deleteRange(RowKey from, RowKey to, long lsn) {
        var range = new Range(from, to, lsn);
        ranges.removeIf(range::contains);
        ranges.add(range);
    }

    /// The version of a row if a record of this layer has written or deleted the row; otherwise null.
    @Nullable
    Version get(RowKey key) {
        Version version = written(key);
        if (ranges.isEmpty()) return version;
        long deletedAt = deletedAt(key);
        // A record deletes ranges before it writes rows, so a row with the same number is newer than the
        // deletion.
        if (deletedAt == 0 || version != null && version.lsn >= deletedAt) return version;
        return new Version(key, OrderedStore.ABSENT, deletedAt);
    }

    private @Nullable Version written(RowKey key) {
        if (bulk != null) return bulk.get(key);
        return mayHave(key) ? table.get(key) : null;
    }

    private boolean mayHave(RowKey key) {
        int hash = key.hashCode();
        return (hashes[wordOf(hash)] & 1L << hash) != 0;
    }

    private static int wordOf(int hash) {
        return hash >>> 6 & HASH_WORDS - 1;
    }

    /// As [#get], but without the records after `lsn`. Searches the records themselves, because the table has
    /// only the last change to each row.
    @Nullable
    Version getAsOf(RowKey key, long lsn) {
        for (Recorded record : records.reversed()) {
            if (record.lsn() > lsn) continue;
            // A record deletes ranges before it writes rows.
            for (WriteSet.Change change : record.writeSet().changes().reversed()) {
                if (change instanceof WriteSet.Change.OfRow row) {
                    if (row.key().equals(key)) return new Version(key, row.newValue(), record.lsn());
                } else if (change instanceof WriteSet.Change.DeleteRange range
                        && new Range(range.from(), range.to(), record.lsn()).covers(key)) {
                    return new Version(key, OrderedStore.ABSENT, record.lsn());
                }
            }
        }
        return null;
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
                return Objects.requireNonNull(table.get(inOrder.next()));
            }
        };
    }
}
