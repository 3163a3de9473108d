package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The [CachedRanges] within one collection, or within one space without elements. All keys there have the same
/// prefix, which is left out of the rows.
///
/// Invariant: ranges neither overlap nor adjoin, and `rows` has exactly the live rows within them.
final class RangeSet {
    /// Longest value that is kept whole. Of longer values, and of head rows, only the prefix is kept.
    static final int VALUE_BYTES_MAX = 1_024;
    /// Memory of a range beside the bytes of its keys, with that of a set.
    private static final int RANGE_BYTES = 400;
    /// Bytes of rows after which a read reports them.
    private static final int UNCOUNTED_BYTES_MAX = 64 << 10;
    /// Changes without a read after which a range is dropped, beside [#WRITES_PER_ROW] for each row: by then they have
    /// cost more than to read the rows again.
    static final int UNREAD_WRITES_MIN = 1 << 16;

    private static final int WRITES_PER_ROW = 4;
    /// Most rows that a read compares with its end, which spares it two ranks.
    private static final int COMPARED_MAX = 16;

    /// The place from which a written row is read singly.
    enum Written {
        /// The [RowCache].
        OUTSIDE,
        /// The cached range. The [RowCache] may have an older version.
        INSIDE,
        /// The cached range. The [RowCache] has no version.
        ONLY_HERE
    }

    private static final class Range {
        private final RowKey from;
        /// Exclusive.
        private final RowKey to;

        private int unreadRounds;
        private long unreadWrites;
        /// True if the range is cached only because it is new, and has not been read in order yet.
        private boolean isGuess;
        /// True if the range is as old as its collection, so that the [RowCache] has had no row of it.
        private boolean isOriginal;
        /// True if only the sweep will read the rows.
        private boolean isBuried;

        Range(RowKey from, RowKey to) {
            this.from = from;
            this.to = to;
        }

        long bytes() {
            return RANGE_BYTES + (long) from.bytes().length + to.bytes().length;
        }

        void use() {
            unreadRounds = 0;
            unreadWrites = 0;
        }
    }

    private final RangeCache cache;
    private final byte[] prefix;
    /// The first key behind those with the prefix.
    private final RowKey end;
    /// By first key.
    private final TreeMap<RowKey, Range> ranges = new TreeMap<>();

    private PackedRows rows;
    /// True for elements, until one has a value that is not kept whole.
    private boolean hasWholeValues;
    /// The only range, if that has all keys of the set.
    private @Nullable Range whole;

    /// @param start the prefix of all keys
    RangeSet(RangeCache cache, RowKey start, RowKey end) {
        this.cache = cache;
        prefix = start.bytes();
        this.end = end;
        rows = new PackedRows(prefix);
        hasWholeValues = start.kind() == RowKey.ELEMENT_SPACE;
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    boolean hasRows() {
        return rows.count() > 0;
    }

    // ---- Reading: see CachedRanges. The first key of a question has the prefix. ----

    boolean has(RowKey key) {
        return rangeOf(key) != null;
    }

    boolean hasValueOf(RowKey key) {
        return hasWholeValues && has(key);
    }

    byte @Nullable [] value(RowKey key, boolean isUse) {
        Range range = rangeOf(key);
        if (range == null) return null;
        if (isUse) range.use();
        return rows.value(key.bytes());
    }

    @Nullable
    Page page(RowKey from, RowKey to, int rowCountMax) {
        Range range = read(from);
        if (range == null) return null;
        boolean isWhole = to.compareTo(range.to) <= 0;
        int first = rank(from);
        int count = rank(isWhole ? to : range.to) - first;
        List<Page.Row> found = new ArrayList<>();
        PackedRows.Cursor cursor = rows.from(first);
        for (long bytes = 0; found.size() < count; ) {
            RowReader.Row row = cursor.next();
            var key = new RowKey(row.key(0));
            if (found.size() == rowCountMax || bytes >= Scan.PAGE_BYTES_MAX) return new Page(found, Optional.of(key));
            found.add(new Page.Row(key, row.value(), cursor.length()));
            bytes += row.bytes();
        }
        return new Page(found, isWhole ? Optional.empty() : Optional.of(range.to));
    }

    int count(RowKey from, RowKey to) {
        Range range = read(from);
        if (range == null || to.compareTo(range.to) > 0) return -1;
        return Math.max(0, rank(to) - rank(from));
    }

    <T> @Nullable List<T> read(
            RowKey from, RowKey to, long skipped, int countMax, RowReader<T> reader, LongConsumer counter) {
        Range range = read(from);
        if (range == null) return null;
        boolean isWhole = to.compareTo(range.to) <= 0;
        PackedRows.Cursor cursor;
        int count = countMax;
        byte[] bound = null;
        if (isWhole && skipped == 0 && countMax <= COMPARED_MAX && from.compareTo(to) < 0) {
            cursor = rows.from(from.bytes());
            if (!to.equals(end)) bound = to.bytes();
        } else {
            long first = rank(from) + skipped;
            count = Math.clamp(rank(isWhole ? to : range.to) - first, 0, countMax);
            if (count < countMax && !isWhole) return null;
            if (count == 0) return new ArrayList<>();
            cursor = rows.from((int) first);
        }
        List<T> found = new ArrayList<>(count);
        long bytes = 0;
        while (found.size() < count && cursor.hasNext()) {
            RowReader.Row row = cursor.next();
            if (bound != null && !row.isBelow(bound)) break;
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

    RowKey endOfUncached(RowKey from, RowKey to) {
        RowKey next = ranges.higherKey(from);
        return next != null && next.compareTo(to) < 0 ? next : to;
    }

    RowKey firstUncached(RowKey from) {
        Range range = rangeOf(from);
        return range == null ? from : range.to;
    }

    /// @param key any key, also one without the prefix
    private int rank(RowKey key) {
        byte[] bytes = key.bytes();
        int order = Arrays.compareUnsigned(bytes, 0, Math.min(bytes.length, prefix.length), prefix, 0, prefix.length);
        return order == 0 ? rows.rank(bytes) : order < 0 ? 0 : rows.count();
    }

    private @Nullable Range read(RowKey key) {
        Range range = rangeOf(key);
        if (range == null) return null;
        range.use();
        range.isGuess = false;
        return range;
    }

    private @Nullable Range rangeOf(RowKey key) {
        if (whole != null) return whole;
        Map.Entry<RowKey, Range> before = ranges.floorEntry(key);
        return before != null && key.compareTo(before.getValue().to) < 0 ? before.getValue() : null;
    }

    // ---- Changing ----

    /// See [CachedRanges#add].
    void add(RowKey from, RowKey to, List<Page.Row> live) {
        for (Page.Row row : live) {
            if (row.key().compareTo(end) >= 0) break;
            if (!cache.admits(row.key().bytes().length + (long) VALUE_BYTES_MAX)) {
                join(from, row.key());
                return;
            }
            put(row.key(), row.value(), row.length());
        }
        join(from, to.compareTo(end) < 0 ? to : end);
    }

    /// Adds the range of all keys, none of which has a row.
    void addEmpty() {
        join(new RowKey(prefix), end);
        if (whole == null) return;
        whole.isGuess = true;
        whole.isOriginal = true;
    }

    /// Marks the ranges as buried: a crowded cache drops them first.
    void bury() {
        for (Range range : ranges.values()) range.isBuried = true;
    }

    private void join(RowKey from, RowKey to) {
        if (from.compareTo(to) >= 0) return;
        RowKey first = from;
        RowKey last = to;
        for (Map.Entry<RowKey, Range> entry; (entry = ranges.floorEntry(to)) != null; ) {
            Range joined = entry.getValue();
            if (joined.to.compareTo(from) < 0) break;
            if (joined.from.compareTo(first) < 0) first = joined.from;
            if (joined.to.compareTo(last) > 0) last = joined.to;
            ranges.remove(joined.from);
            cache.removed(joined.bytes());
        }
        var range = new Range(first, last);
        ranges.put(first, range);
        cache.added(range.bytes());
        if (first.bytes().length == prefix.length && last.equals(end)) whole = range;
    }

    /// Follows a change to the newest state.
    Written wrote(WriteSet.Change.OfRow change) {
        Range range = rangeOf(change.key());
        if (range == null) return Written.OUTSIDE;
        byte[] value = change.newValue();

        if (OrderedStore.isAbsent(value)) remove(change.key());
        else put(change.key(), value, value.length);
        boolean isWasted = ++range.unreadWrites > UNREAD_WRITES_MIN + (long) WRITES_PER_ROW * rows.count();
        if (!isWasted && !cache.isOverfull() && (!range.isGuess || cache.keepsGuesses()))
            return !hasWholeValues ? Written.OUTSIDE : range.isOriginal ? Written.ONLY_HERE : Written.INSIDE;
        release(range);
        return Written.OUTSIDE;
    }

    private void put(RowKey key, byte[] value, int length) {
        int bytesMax = key.kind() == RowKey.HEAD_SPACE ? Scan.PREFIX_BYTES : VALUE_BYTES_MAX;
        long before = rows.bytes();
        hasWholeValues &= length <= bytesMax && length == value.length;
        rows.put(key.bytes(), value.length <= bytesMax ? value : Arrays.copyOf(value, Scan.PREFIX_BYTES), length);
        cache.grew(rows.bytes() - before);
    }

    private void remove(RowKey key) {
        long before = rows.bytes();
        rows.remove(key.bytes());
        cache.grew(rows.bytes() - before);
    }

    /// Removes the rows with `from <= key < to`; `to` is null for the end.
    void remove(byte[] from, byte @Nullable [] to) {
        long before = rows.bytes();
        rows.remove(from, to);
        cache.grew(rows.bytes() - before);
    }

    /// Counts a round of ageing.
    void age() {
        for (Range range : ranges.values()) range.unreadRounds++;
    }

    /// Drops the buried ranges, and those that were not read in more rounds than these; all of them for a negative
    /// number.
    void drop(int unreadRoundsMax) {
        Predicate<Range> isOld = range -> range.isBuried || range.unreadRounds > unreadRoundsMax;
        if (whole == null) ranges.values().stream().filter(isOld).toList().forEach(this::release);
        else if (isOld.test(whole)) release(whole);
    }

    private void release(Range range) {
        ranges.remove(range.from);
        cache.removed(range.bytes());
        if (!ranges.isEmpty()) {
            remove(range.from.bytes(), range.to.equals(end) ? null : range.to.bytes());
            return;
        }
        cache.grew(-rows.bytes());
        rows = new PackedRows(prefix);
        whole = null;
    }
}
