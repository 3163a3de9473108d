package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Ranges of a partition's keys with all their live rows, in the newest state.
///
/// A read in key order steps over every tombstone and every overwritten version in its range: in the overlay, in the
/// store's write buffers and in its files. A range in which a read has met many of them is cached here, and each write
/// keeps it up to date. Later reads of the range cost what its live rows cost, however many rows it has lost.
///
/// Invariant: ranges neither overlap nor adjoin, and `rows` has exactly the live rows within them.
final class CachedRanges {
    /// Dead rows that a read passes in the time that its seek takes.
    private static final int DEAD_ROWS_MIN = 16;
    /// Longest value that is kept whole. Of longer values, and of head rows, only the prefix is kept.
    private static final int VALUE_BYTES_MAX = 1_024;
    /// Memory of a row or a range beside the bytes of its keys and value.
    private static final int ENTRY_BYTES = 180;

    /// Free memory below which no range is added: it would end after a few rows.
    private static final int ROOM_BYTES_MIN = 16 << 10;

    private static final class Range {
        private final RowKey from;
        /// Exclusive.
        private final RowKey to;

        private int unreadRounds;

        Range(RowKey from, RowKey to) {
            this.from = from;
            this.to = to;
        }

        long bytes() {
            return 2L * ENTRY_BYTES + from.bytes().length + to.bytes().length;
        }
    }

    /// A row whose value is replaced in place.
    private static final class Slot {
        private final RowKey key;
        /// The value, or its prefix.
        private byte[] kept = OrderedStore.ABSENT;
        private int length;
        /// Memory of the row; 0 before it has a value.
        private int bytes;

        Slot(RowKey key) {
            this.key = key;
        }
    }

    private final RangeCache cache;
    /// By first key.
    private final TreeMap<RowKey, Range> ranges = new TreeMap<>();

    private final TreeMap<RowKey, Slot> rows = new TreeMap<>();

    /// The same rows, so that a new value needs no search in the trees.
    private Map<RowKey, Slot> byKey = new LinkedHashMap<>();

    /// Most rows that [#byKey] has had.
    private int peakCount;

    CachedRanges(RangeCache cache) {
        this.cache = cache;
    }

    /// True if the dead rows have made a read about half as costly again, and the cache has room.
    boolean isWorthAdding(long deadCount, long liveCount) {
        return deadCount >= DEAD_ROWS_MIN + liveCount / 2 && hasRoom();
    }

    /// True if the cache has room for a range with some rows.
    boolean hasRoom() {
        return cache.admits(ROOM_BYTES_MIN);
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    /// True if a key lies in a range.
    boolean has(RowKey key) {
        return rangeOf(key) != null;
    }

    /// The first live rows with `from <= key < to`, as far as one range has them. A row may have only the prefix of
    /// its value.
    ///
    /// @return null if `from` lies in no range
    @Nullable
    Page page(RowKey from, RowKey to, int rowCountMax) {
        Range range = rangeOf(from);
        if (range == null) return null;
        range.unreadRounds = 0;
        boolean isWhole = to.compareTo(range.to) <= 0;
        RowKey end = isWhole ? to : range.to;
        List<Page.Row> found = new ArrayList<>();
        for (Slot slot : rows.tailMap(from, true).values()) {
            if (slot.key.compareTo(end) >= 0) break;
            if (found.size() == rowCountMax) return new Page(found, Optional.of(slot.key));
            found.add(new Page.Row(slot.key, slot.kept, slot.length));
        }
        return new Page(found, isWhole ? Optional.empty() : Optional.of(end));
    }

    /// The start of the first range behind `from` if that lies in front of `to`; otherwise `to`.
    RowKey endOfUncached(RowKey from, RowKey to) {
        RowKey next = ranges.higherKey(from);
        return next != null && next.compareTo(to) < 0 ? next : to;
    }

    private @Nullable Range rangeOf(RowKey key) {
        Map.Entry<RowKey, Range> before = ranges.floorEntry(key);
        return before != null && key.compareTo(before.getValue().to) < 0 ? before.getValue() : null;
    }

    /// Adds as much of a range as fits, and joins it with those that it overlaps or adjoins.
    ///
    /// @param live all live rows with `from <= key < to`, with their whole values or the prefixes
    void add(RowKey from, RowKey to, List<Page.Row> live) {
        for (Page.Row row : live) {
            Page.Row kept = kept(row);
            if (!cache.admits(bytesOf(kept))) {
                join(from, row.key());
                return;
            }
            put(kept);
        }
        join(from, to);
    }

    private void join(RowKey from, RowKey to) {
        if (from.compareTo(to) >= 0) return;
        if (ranges.isEmpty()) cache.enlist(this);
        RowKey first = from;
        RowKey end = to;
        for (Map.Entry<RowKey, Range> entry; (entry = ranges.floorEntry(to)) != null; ) {
            Range joined = entry.getValue();
            if (joined.to.compareTo(from) < 0) break;
            if (joined.from.compareTo(first) < 0) first = joined.from;
            if (joined.to.compareTo(end) > 0) end = joined.to;
            ranges.remove(joined.from);
            cache.grew(-joined.bytes());
        }
        var range = new Range(first, end);
        ranges.put(first, range);
        cache.grew(range.bytes());
    }

    /// Follows a change to the newest state.
    void wrote(WriteSet.Change.OfRow change) {
        if (ranges.isEmpty()) return;
        RowKey key = change.key();
        byte[] value = change.newValue();
        if (OrderedStore.isAbsent(value)) {
            if (byKey.containsKey(key)) forget(Objects.requireNonNull(rows.remove(key)));
            return;
        }
        if (!byKey.containsKey(key) && !has(key)) return;
        put(kept(new Page.Row(key, value, value.length)));
        if (!cache.isOverfull()) return;
        Range range = Objects.requireNonNull(rangeOf(key));
        ranges.remove(range.from);
        release(range);
    }

    private void put(Page.Row row) {
        Slot slot = byKey.get(row.key());
        if (slot == null) {
            slot = new Slot(row.key());
            byKey.put(row.key(), slot);
            rows.put(row.key(), slot);
            peakCount = Math.max(peakCount, byKey.size());
        }
        cache.grew(bytesOf(row) - slot.bytes);
        slot.kept = row.value();
        slot.length = row.length();
        slot.bytes = bytesOf(row);
    }

    private void forget(Slot slot) {
        cache.grew(-slot.bytes);
        byKey.remove(slot.key);
        if (byKey.size() >= peakCount / 4) return;
        byKey = new LinkedHashMap<>(byKey); // a hash table never shrinks by itself
        peakCount = byKey.size();
    }

    private static Page.Row kept(Page.Row row) {
        int bytesMax = row.key().kind() == RowKey.HEAD_SPACE ? Scan.PREFIX_BYTES : VALUE_BYTES_MAX;
        if (row.value().length <= bytesMax) return row;
        return new Page.Row(row.key(), Arrays.copyOf(row.value(), Scan.PREFIX_BYTES), row.length());
    }

    private static int bytesOf(Page.Row row) {
        return ENTRY_BYTES + row.key().bytes().length + row.value().length;
    }

    /// Counts a round, and drops the ranges that were not read in more rounds than these.
    void age(int unreadRoundsMax) {
        for (Iterator<Range> all = ranges.values().iterator(); all.hasNext(); ) {
            Range range = all.next();
            if (++range.unreadRounds <= unreadRoundsMax) continue;
            all.remove();
            release(range);
        }
    }

    /// Drops all ranges.
    void clear() {
        ranges.values().forEach(this::release);
        ranges.clear();
    }

    private void release(Range range) {
        SortedMap<RowKey, Slot> its = rows.subMap(range.from, range.to);
        its.values().forEach(this::forget);
        its.clear();
        cache.grew(-range.bytes());
    }
}
