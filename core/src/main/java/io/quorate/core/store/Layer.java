package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The newest change to each row by a run of successive records, in order of keys. A layer is dropped as a
/// whole, so rows are never removed from it one by one.
///
/// Rows lie in many small trees rather than in one large tree: within a space they are spread over the slots,
/// and a search in a tree of a few rows is short (docs/internals/decisions/0005-rows-in-memory.md). A record
/// that would fill a layer has a layer of its own, with a [Bulk] instead of the trees.
final class Layer {
    /// Changes after which a layer is full. The store applies a few layers in one batch.
    static final int CHANGES_MAX = 8_192;
    /// Memory after which a layer is full, bytes.
    static final long BYTES_MAX = 1L << 20;

    /// Trees in a space, each for a run of 16 slots.
    private static final int TREES = 1_024;
    /// Number of low bits of the slot that do not count towards the number of its tree.
    private static final int SLOT_BITS_IN_TREE = 4;

    private static final int SPACES = 256;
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

    /// Trees by space and number. Spaces and trees are created for their first row.
    private final @Nullable TreeMap<RowKey, Version>[][] spaces = spaces();

    /// A record with its sequence number.
    record Recorded(long lsn, WriteSet writeSet) {}

    /// A bit for the hash of each row in the trees. For most rows that are not in the trees, the bit is 0 and
    /// no tree is searched.
    private final long[] hashes = new long[HASH_WORDS];

    /// Used instead of the trees by the layer of one large record; null otherwise.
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

    /// @return true if it replaces a version in the trees
    boolean put(Version version) {
        if (bulk != null) {
            bulk.put(version);
            return false;
        }
        int hash = version.key.hashCode();
        hashes[wordOf(hash)] |= 1L << hash;
        return treeFor(version.key).put(version.key, version) != null;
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
        TreeMap<RowKey, Version> tree = mayHave(key) ? tree(treeOf(key)) : null;
        return tree == null ? null : tree.get(key);
    }

    private boolean mayHave(RowKey key) {
        int hash = key.hashCode();
        return (hashes[wordOf(hash)] & 1L << hash) != 0;
    }

    private static int wordOf(int hash) {
        return hash >>> 6 & HASH_WORDS - 1;
    }

    /// As [#get], but without the records after `lsn`. Searches the records themselves, because the trees have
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
        return bulk == null ? new Walk(from, to) : bulk.range(from, to);
    }

    private TreeMap<RowKey, Version> treeFor(RowKey key) {
        int number = treeOf(key);
        @Nullable TreeMap<RowKey, Version>[] space = spaces[number / TREES];
        if (space == null) {
            space = trees();
            spaces[number / TREES] = space;
        }
        TreeMap<RowKey, Version> tree = space[number % TREES];
        if (tree == null) {
            tree = new TreeMap<>();
            space[number % TREES] = tree;
        }
        return tree;
    }

    private @Nullable TreeMap<RowKey, Version> tree(int number) {
        @Nullable TreeMap<RowKey, Version>[] space = spaces[number / TREES];
        return space == null ? null : space[number % TREES];
    }

    /// The number of a key's tree; the numbers are in the order of keys. It is derived from the space and the
    /// next two bytes, which are a slot or as small as one. Keys with larger bytes there are in the last tree.
    private static int treeOf(RowKey key) {
        int slot = (int) (key.prefix() >>> 40) & 0xffff;
        return key.space() * TREES + Math.min(slot >>> SLOT_BITS_IN_TREE, TREES - 1);
    }

    /// Iterates over the rows of a range, tree by tree.
    private final class Walk implements Iterator<Version> {
        private final RowKey from;
        private final RowKey to;
        private final int firstTree;
        private final int lastTree;
        private int tree;
        private Iterator<Version> rows;

        Walk(RowKey from, RowKey to) {
            this.from = from;
            this.to = to;
            firstTree = treeOf(from);
            tree = firstTree;
            lastTree = treeOf(to);
            rows = rowsOf(tree);
        }

        @Override
        public boolean hasNext() {
            while (!rows.hasNext() && tree < lastTree) {
                tree = spaces[(tree + 1) / TREES] == null ? endOfSpace(tree + 1) : tree + 1;
                rows = rowsOf(tree);
            }
            return rows.hasNext();
        }

        @Override
        public Version next() {
            if (!hasNext()) throw new NoSuchElementException();
            return rows.next();
        }

        private int endOfSpace(int number) {
            return Math.min(lastTree, (number / TREES + 1) * TREES - 1);
        }

        private Iterator<Version> rowsOf(int number) {
            NavigableMap<RowKey, Version> all = tree(number);
            if (all == null) return List.<Version>of().iterator();
            // Only the trees at the ends of the range have rows beyond it.
            if (number == firstTree && number == lastTree) {
                all = all.subMap(from, true, to, false);
            } else if (number == firstTree) {
                all = all.tailMap(from, true);
            } else if (number == lastTree) {
                all = all.headMap(to, false);
            }
            return all.values().iterator();
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot create arrays of a generic type
    private static @Nullable TreeMap<RowKey, Version>[][] spaces() {
        return new TreeMap[SPACES][];
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static @Nullable TreeMap<RowKey, Version>[] trees() {
        return new TreeMap[TREES];
    }
}
