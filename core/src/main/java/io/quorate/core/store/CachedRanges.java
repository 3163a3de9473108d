package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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
    private static final int ENTRY_BYTES = 140;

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

    private final RangeCache cache;
    /// By first key.
    private final TreeMap<RowKey, Range> ranges = new TreeMap<>();

    private final TreeMap<RowKey, Page.Row> rows = new TreeMap<>();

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
        for (Page.Row row : rows.tailMap(from, true).values()) {
            if (row.key().compareTo(end) >= 0) break;
            if (found.size() == rowCountMax) return new Page(found, Optional.of(row.key()));
            found.add(row);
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
        Range range = ranges.isEmpty() ? null : rangeOf(change.key());
        if (range == null) return;
        byte[] value = change.newValue();
        if (OrderedStore.isAbsent(value)) {
            cache.grew(-bytesOf(rows.remove(change.key())));
            return;
        }
        put(kept(new Page.Row(change.key(), value, value.length)));
        if (!cache.isOverfull()) return;
        ranges.remove(range.from);
        release(range);
    }

    private void put(Page.Row row) {
        cache.grew(bytesOf(row) - bytesOf(rows.put(row.key(), row)));
    }

    private static Page.Row kept(Page.Row row) {
        int bytesMax = row.key().kind() == RowKey.HEAD_SPACE ? Scan.PREFIX_BYTES : VALUE_BYTES_MAX;
        if (row.value().length <= bytesMax) return row;
        return new Page.Row(row.key(), Arrays.copyOf(row.value(), Scan.PREFIX_BYTES), row.length());
    }

    private static long bytesOf(Page.@Nullable Row row) {
        return row == null ? 0 : (long) ENTRY_BYTES + row.key().bytes().length + row.value().length;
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
        SortedMap<RowKey, Page.Row> its = rows.subMap(range.from, range.to);
        for (Page.Row row : its.values()) cache.grew(-bytesOf(row));
        its.clear();
        cache.grew(-range.bytes());
    }
}
