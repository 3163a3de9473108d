package io.quorate.core.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Ranges of a partition's keys with all their live rows, in the newest state.
///
/// A read in key order takes a seek in the store, and steps over every tombstone and every overwritten version in its
/// range. A new collection, a range that is read often, and one in which a read has met many such rows, are cached
/// here, and each write keeps them up to date. Later reads cost what their live rows cost. The rows are counted, so a
/// rank within a range takes logarithmic time.
///
/// Each collection has a [RangeSet] of its own, and so has each space without elements. No range leaves its set.
final class CachedRanges {
    /// Dead rows that a read passes in the time that its seek takes.
    private static final int DEAD_ROWS_MIN = 16;
    /// Free memory below which no range is added: it would end after a few rows.
    private static final int ROOM_BYTES_MIN = 16 << 10;

    /// The prefix of a set's keys: their first eight bytes, and the next three.
    private record SetId(long first, int rest) {
        static SetId of(RowKey key) {
            byte[] bytes = key.bytes();
            if (!isElement(key)) return new SetId(key.space(), -1);
            return new SetId(key.prefix(), (bytes[8] & 0xff) << 16 | (bytes[9] & 0xff) << 8 | bytes[10] & 0xff);
        }
    }

    private final RangeCache cache;
    private final Map<SetId, RangeSet> sets = new LinkedHashMap<>();
    /// A bit for each [kind][RowKey#kind()] of rows that a range may have. Writes of other kinds need no search.
    private int kinds;
    /// The last answer of [#setOf]: a command asks for the same collection many times.
    private SetId lastId = new SetId(-1, -1);

    private @Nullable RangeSet last;

    CachedRanges(RangeCache cache) {
        this.cache = cache;
    }

    private static boolean isElement(RowKey key) {
        return key.kind() == RowKey.ELEMENT_SPACE
                && key.space() < RowKey.END_OF_DATA_SPACES
                && key.bytes().length >= Key.ELEMENT_PREFIX;
    }

    /// True if the dead rows have made a read about half as costly again, and the cache has room.
    boolean isWorthAdding(long deadCount, long liveCount) {
        return deadCount >= DEAD_ROWS_MIN + liveCount / 2 && hasRoom();
    }

    /// Counts a read that has missed the cache.
    ///
    /// @return true if its collection is read often, and the page would spare the store all of the next such read
    boolean isHot(RowKey from, Page stored) {
        return isElement(from)
                && cache.isOftenReread(from, stored.rows().size() > Scan.LOOKED_ROWS_MAX)
                && cache.admitsHot()
                && stored.bytes() < cache.hotBytesMax()
                && stored.rows().stream().allMatch(row -> row.length() <= RangeSet.VALUE_BYTES_MAX);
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
        return sets.isEmpty();
    }

    private @Nullable RangeSet setOf(RowKey key) {
        if ((kinds & 1 << key.kind()) == 0) return null;
        SetId id = SetId.of(key);
        if (id.first != lastId.first || id.rest != lastId.rest) {
            lastId = new SetId(id.first, id.rest);
            last = sets.get(lastId);
        }
        return last;
    }

    // ---- Reading ----

    /// True if a key lies in a range.
    boolean has(RowKey key) {
        RangeSet set = setOf(key);
        return set != null && set.has(key);
    }

    /// True if [#value] knows an element, and so the [RowCache] is not needed for it.
    boolean hasValueOf(RowKey key) {
        RangeSet set = isElement(key) ? setOf(key) : null;
        return set != null && set.hasValueOf(key);
    }

    /// The value of an element, or [OrderedStore#ABSENT]; null unless a range has the key, and the whole value.
    ///
    /// @param isUse false if the [RowCache] could serve the read as well: it is no reason to keep the range
    byte @Nullable [] value(RowKey key, boolean isUse) {
        RangeSet set = isElement(key) ? setOf(key) : null;
        return set == null ? null : set.value(key, isUse);
    }

    /// The first live rows with `from <= key < to`, as far as one range has them. A row may have only the prefix of
    /// its value.
    ///
    /// @return null if `from` lies in no range
    @Nullable
    Page page(RowKey from, RowKey to, int rowCountMax) {
        RangeSet set = setOf(from);
        return set == null ? null : set.page(from, to, rowCountMax);
    }

    /// Number of rows with `from <= key < to`; -1 unless one range has all of them.
    int count(RowKey from, RowKey to) {
        RangeSet set = setOf(from);
        return set == null ? -1 : set.count(from, to);
    }

    /// The first rows with `from <= key < to`, behind some that are skipped.
    ///
    /// @param counter learns the bytes of the rows, a few rows at a time
    /// @return null unless one range has all of them with their whole values
    <T> @Nullable List<T> read(
            RowKey from, RowKey to, long skipped, int countMax, RowReader<T> reader, LongConsumer counter) {
        RangeSet set = setOf(from);
        return set == null ? null : set.read(from, to, skipped, countMax, reader, counter);
    }

    /// The start of the next range of the same set behind `from` if that lies in front of `to`; otherwise `to`.
    RowKey endOfUncached(RowKey from, RowKey to) {
        RangeSet set = setOf(from);
        return set == null ? to : set.endOfUncached(from, to);
    }

    /// The first key from `from` on that lies in no range of its set.
    RowKey firstUncached(RowKey from) {
        RangeSet set = setOf(from);
        return set == null ? from : set.firstUncached(from);
    }

    // ---- Changing ----

    /// Adds as much of a range as fits, and joins it with those that it overlaps or adjoins.
    ///
    /// @param live all live rows with `from <= key < to`, with their whole values or the prefixes
    void add(RowKey from, RowKey to, List<Page.Row> live) {
        // Among the elements of a space, a shorter key belongs to no collection.
        boolean isAmongElements = from.kind() == RowKey.ELEMENT_SPACE && from.space() < RowKey.END_OF_DATA_SPACES;
        if (isAmongElements && !isElement(from) || from.space() == 0xff) return;
        RangeSet set = madeSetOf(from);
        set.add(from, to, live);
        if (set.isEmpty()) forget(from);
    }

    /// Caches a collection that has no rows yet, if memory is to spare. That spares it every read of the store.
    ///
    /// @param element any key within the collection
    void addNew(RowKey element) {
        if (cache.admitsGuess() && isElement(element) && setOf(element) == null)
            madeSetOf(element).addEmpty();
    }

    private RangeSet madeSetOf(RowKey key) {
        RangeSet set = setOf(key);
        if (set != null) return set;
        if (sets.isEmpty()) cache.enlist(this);
        RowKey start = isElement(key) ? Key.generationRow(key) : RowKey.startOf(key.space());
        set = new RangeSet(
                cache, start, isElement(key) ? Key.elementsOf(start, true) : RowKey.startOf(key.space() + 1));
        kinds |= 1 << key.kind();
        lastId = SetId.of(key);
        last = set;
        sets.put(lastId, set);
        return set;
    }

    /// Follows a change to the newest state.
    RangeSet.Written wrote(WriteSet.Change.OfRow change) {
        RowKey key = change.key();
        RangeSet set = setOf(key);
        if (set == null) return RangeSet.Written.OUTSIDE;
        RangeSet.Written written = set.wrote(change);
        if (written == RangeSet.Written.OUTSIDE && set.isEmpty()) forget(key);
        return written;
    }

    /// Follows the burials of collections in a record. A collection that is being built is buried, too, but by a record
    /// without a head.
    void noteBurials(WriteSet writeSet) {
        if ((kinds & 1 << RowKey.ELEMENT_SPACE) == 0) return;
        boolean hasHead = false;
        for (WriteSet.Change change : writeSet.changes())
            hasHead |= change instanceof WriteSet.Change.OfRow row && row.key().kind() == RowKey.HEAD_SPACE;
        for (WriteSet.Change change : writeSet.changes()) {
            if (!(change instanceof WriteSet.Change.OfRow row)
                    || row.key().kind() != RowKey.BURIED_SPACE
                    || row.key().bytes().length != Key.ELEMENT_PREFIX) continue;
            RowKey start = Key.elementsOf(row.key(), false);
            RangeSet set = isElement(start) ? setOf(start) : null;
            if (set == null) continue;
            if (row instanceof WriteSet.Change.Put) {
                if (hasHead) set.bury();
            } else if (!set.hasRows()) {
                dropCollection(start);
            }
        }
    }

    /// Follows the deletion of some or all elements of a collection.
    void deleted(WriteSet.Change.DeleteRange range) {
        RangeSet set = setOf(range.from());
        if (range.from().bytes().length == Key.ELEMENT_PREFIX) dropCollection(range.from());
        else if (set != null) set.remove(range.from().bytes(), range.to().bytes());
    }

    /// @param element any key within the collection
    private void dropCollection(RowKey element) {
        RangeSet set = setOf(element);
        if (set == null) return;
        set.drop(-1);
        forget(element);
    }

    private void forget(RowKey key) {
        lastId = SetId.of(key);
        last = null;
        sets.remove(lastId);
    }

    /// Counts a round of ageing.
    void age() {
        sets.values().forEach(RangeSet::age);
    }

    /// Drops the ranges that were not read in more rounds than these.
    void drop(int unreadRoundsMax) {
        sets.values().forEach(set -> set.drop(unreadRoundsMax));
        sets.values().removeIf(RangeSet::isEmpty);
        if (last != null && last.isEmpty()) last = null;
        if (sets.isEmpty()) kinds = 0;
    }

    /// Drops all ranges.
    void clear() {
        drop(-1);
    }
}
