package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Ranges of a partition's keys with all their live rows, in the newest state.
///
/// A read in key order takes a seek in the store, and steps over every tombstone and every overwritten version in its
/// range. A range that is read often, or in which a read has met many such rows, is cached here, and each write keeps
/// it up to date. Later reads cost what their live rows cost. The rows are counted, so a rank within a range takes
/// logarithmic time.
///
/// Invariant: ranges neither overlap nor adjoin, and `rows` has exactly the live rows within them.
final class CachedRanges {
    /// Dead rows that a read passes in the time that its seek takes.
    private static final int DEAD_ROWS_MIN = 16;
    /// Longest value that is kept whole. Of longer values, and of head rows, only the prefix is kept.
    private static final int VALUE_BYTES_MAX = 1_024;
    /// Memory of a range beside the bytes of its keys.
    private static final int RANGE_BYTES = 200;

    /// Free memory below which no range is added: it would end after a few rows.
    private static final int ROOM_BYTES_MIN = 16 << 10;

    /// Bytes of rows after which a read reports them.
    private static final int UNCOUNTED_BYTES_MAX = 64 << 10;

    /// Keys whose ranks are remembered; a power of two.
    private static final int RANKED_KEYS = 16;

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
            return RANGE_BYTES + (long) from.bytes().length + to.bytes().length;
        }
    }

    private final RangeCache cache;
    /// By first key.
    private final TreeMap<RowKey, Range> ranges = new TreeMap<>();

    private final PackedRows rows = new PackedRows();

    /// A bit for each [kind][RowKey#kind()] of rows that a range may have. Writes of other kinds need no search.
    private int kinds;

    /// Keys with their ranks among all [#rows], until a row is added or removed. Most questions about a collection
    /// name its start or its end.
    private final @Nullable RowKey[] rankedKeys = new RowKey[RANKED_KEYS];

    private final int[] ranks = new int[RANKED_KEYS];

    CachedRanges(RangeCache cache) {
        this.cache = cache;
    }

    /// True if the dead rows have made a read about half as costly again, and the cache has room.
    boolean isWorthAdding(long deadCount, long liveCount) {
        return deadCount >= DEAD_ROWS_MIN + liveCount / 2 && hasRoom();
    }

    /// Counts a read that has missed the cache.
    ///
    /// @return true if its collection is read often, and the page would spare the store all of the next such read
    boolean isHot(RowKey from, Page stored) {
        if (from.kind() != RowKey.ELEMENT_SPACE || from.bytes().length < Key.ELEMENT_PREFIX) return false;
        return cache.isOftenReread(from, stored.rows().size() > Scan.LOOKED_ROWS_MAX)
                && cache.admitsHot()
                && stored.bytes() < cache.hotBytesMax()
                && stored.rows().stream().allMatch(row -> row.length() <= VALUE_BYTES_MAX);
    }

    /// Counts a listing of keys that has missed the cache.
    ///
    /// @return true if many listings have begun there lately
    boolean isHotListing(RowKey from) {
        return from.kind() == RowKey.HEAD_SPACE && cache.isOftenListed(from) && cache.admitsHot() && hasRoom();
    }

    /// True if the cache has room for a range with some rows.
    boolean hasRoom() {
        return cache.admits(ROOM_BYTES_MIN) && cache.admitsRange();
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    /// True if a key lies in a range.
    boolean has(RowKey key) {
        return rangeOf(key) != null;
    }

    // ---- Reading ----

    /// The first live rows with `from <= key < to`, as far as one range has them. A row may have only the prefix of
    /// its value.
    ///
    /// @return null if `from` lies in no range
    @Nullable
    Page page(RowKey from, RowKey to, int rowCountMax) {
        Range range = read(from);
        if (range == null) return null;
        boolean isWhole = to.compareTo(range.to) <= 0;
        RowKey end = isWhole ? to : range.to;
        int first = rank(from);
        int count = rank(end) - first;
        List<Page.Row> found = new ArrayList<>();
        PackedRows.Cursor cursor = rows.from(first);
        for (long bytes = 0; found.size() < count; ) {
            RowReader.Row row = cursor.next();
            var key = new RowKey(row.key(0));
            if (found.size() == rowCountMax || bytes >= Scan.PAGE_BYTES_MAX) return new Page(found, Optional.of(key));
            found.add(new Page.Row(key, row.value(), cursor.length()));
            bytes += row.bytes();
        }
        return new Page(found, isWhole ? Optional.empty() : Optional.of(end));
    }

    /// Number of rows with `from <= key < to`; -1 unless one range has all of them.
    int count(RowKey from, RowKey to) {
        Range range = read(from);
        if (range == null || to.compareTo(range.to) > 0) return -1;
        return Math.max(0, rank(to) - rank(from));
    }

    /// The first rows with `from <= key < to`, behind some that are skipped.
    ///
    /// @param counter learns the bytes of the rows, a few rows at a time
    /// @return null unless one range has all of them with their whole values
    <T> @Nullable List<T> read(
            RowKey from, RowKey to, long skipped, int countMax, RowReader<T> reader, LongConsumer counter) {
        Range range = read(from);
        if (range == null) return null;
        boolean isWhole = to.compareTo(range.to) <= 0;
        long first = rank(from) + skipped;
        int count = Math.clamp(rank(isWhole ? to : range.to) - first, 0, countMax);
        if (count < countMax && !isWhole) return null;
        List<T> found = new ArrayList<>(count);
        if (count == 0) return found;
        PackedRows.Cursor cursor = rows.from((int) first);
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            RowReader.Row row = cursor.next();
            if (row.valueLength() < cursor.length()) return null;
            found.add(reader.read(row));
            bytes += row.bytes();
            if (bytes < UNCOUNTED_BYTES_MAX) continue;
            counter.accept(bytes);
            bytes = 0;
        }
        counter.accept(bytes);
        return found;
    }

    /// The start of the first range behind `from` if that lies in front of `to`; otherwise `to`.
    RowKey endOfUncached(RowKey from, RowKey to) {
        RowKey next = ranges.higherKey(from);
        return next != null && next.compareTo(to) < 0 ? next : to;
    }

    /// The first key from `from` on that lies in no range.
    RowKey firstUncached(RowKey from) {
        Range range = rangeOf(from);
        return range == null ? from : range.to;
    }

    private int rank(RowKey key) {
        if (key.bytes().length > Signposts.KEY_BYTES_MAX) return rows.rank(key.bytes());
        int place = key.hashCode() & RANKED_KEYS - 1;
        if (!Objects.equals(key, rankedKeys[place])) {
            rankedKeys[place] = key;
            ranks[place] = rows.rank(key.bytes());
        }
        return ranks[place];
    }

    private @Nullable Range read(RowKey key) {
        Range range = rangeOf(key);
        if (range != null) range.unreadRounds = 0;
        return range;
    }

    private @Nullable Range rangeOf(RowKey key) {
        if ((kinds & 1 << key.kind()) == 0) return null;
        Map.Entry<RowKey, Range> before = ranges.floorEntry(key);
        return before != null && key.compareTo(before.getValue().to) < 0 ? before.getValue() : null;
    }

    // ---- Changing ----

    /// Adds as much of a range as fits, and joins it with those that it overlaps or adjoins.
    ///
    /// @param live all live rows with `from <= key < to`, with their whole values or the prefixes
    void add(RowKey from, RowKey to, List<Page.Row> live) {
        for (Page.Row row : live) {
            if (!cache.admits(row.key().bytes().length + (long) VALUE_BYTES_MAX)) {
                join(from, row.key());
                return;
            }
            put(row.key(), row.value(), row.length());
        }
        join(from, to);
    }

    private void join(RowKey from, RowKey to) {
        if (from.compareTo(to) >= 0) return;
        if (ranges.isEmpty()) {
            cache.enlist(this);
            kinds = 0;
        }
        // A range may end at the start of the next space.
        int last = to.bytes().length == 1 ? to.space() - 1 : to.space();
        for (int space = from.space(); space <= last; space++) kinds |= 1 << space % RowKey.SPACES_EACH;
        RowKey first = from;
        RowKey end = to;
        for (Map.Entry<RowKey, Range> entry; (entry = ranges.floorEntry(to)) != null; ) {
            Range joined = entry.getValue();
            if (joined.to.compareTo(from) < 0) break;
            if (joined.from.compareTo(first) < 0) first = joined.from;
            if (joined.to.compareTo(end) > 0) end = joined.to;
            ranges.remove(joined.from);
            cache.removed(joined.bytes());
        }
        var range = new Range(first, end);
        ranges.put(first, range);
        cache.added(range.bytes());
    }

    /// Follows a change to the newest state.
    void wrote(WriteSet.Change.OfRow change) {
        Range range = rangeOf(change.key());
        if (range == null) return;
        byte[] value = change.newValue();
        if (OrderedStore.isAbsent(value)) {
            byte[] key = change.key().bytes();
            remove(key, Arrays.copyOf(key, key.length + 1));
            return;
        }
        put(change.key(), value, value.length);
        if (!cache.isOverfull()) return;
        ranges.remove(range.from);
        release(range);
    }

    private void put(RowKey key, byte[] value, int length) {
        int bytesMax = key.kind() == RowKey.HEAD_SPACE ? Scan.PREFIX_BYTES : VALUE_BYTES_MAX;
        long before = rows.bytes();
        byte[] kept = value.length <= bytesMax ? value : Arrays.copyOf(value, Scan.PREFIX_BYTES);
        if (rows.put(key.bytes(), kept, length)) Arrays.fill(rankedKeys, null);
        cache.grew(rows.bytes() - before);
    }

    private void remove(byte[] from, byte[] to) {
        long before = rows.bytes();
        rows.remove(from, to);
        Arrays.fill(rankedKeys, null);
        cache.grew(rows.bytes() - before);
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
        remove(range.from.bytes(), range.to.bytes());
        cache.removed(range.bytes());
    }
}
