package io.quorate.core.store;

import io.quorate.core.wire.Digests;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The memory that the [CachedRanges] of a shard's partitions share, their admission and their ageing.
///
/// A full cache takes no new range and evicts none that is in use. Otherwise reads of more rows than fit would keep
/// replacing the ranges that are read most.
final class RangeCache {
    /// Changes to rows, and reads that miss the cache, between two rounds of ageing. A round looks at every range.
    static final int ROUND_CHANGES = 1 << 16;
    /// Rounds without a read beyond which ranges count as equally old.
    static final int UNREAD_ROUNDS_MAX = 256;

    /// Searches that end at one key before its range is cached.
    static final int SEARCHES_MIN = 32;

    /// Reads of a collection that miss the cache before its rows are cached.
    static final int MISSES_MIN = 8;

    /// Misses for which a collection is not filled after the store had its rows only on disk.
    private static final int COLD_MISSES = 64;

    /// Most ranges, so that a round takes some milliseconds.
    private static final int RANGES_MAX = 1 << 16;

    /// Keys whose searches are counted, and collections whose misses are.
    private static final int SEARCHED_PLACES = 64;

    private static final int MISSED_PLACES = 2_048;

    private final long bytesMax;
    /// Memory of all ranges up to which new collections are cached.
    private final long guessBytesMax;
    private final Repeats searches = new Repeats(SEARCHED_PLACES);
    private final Repeats misses = new Repeats(MISSED_PLACES);

    /// For each place of [#misses], the first eight bytes of the element at which the last read began.
    private final long[] missedStarts = new long[MISSED_PLACES];

    /// The partitions that have had a range since the last round.
    private final List<CachedRanges> users = new ArrayList<>();

    private long bytes;
    private int rangeCount;
    private long changeCount;

    /// @param rowCacheBytesMax a shard with little memory for single rows has none for guesses, either
    RangeCache(long bytesMax, long rowCacheBytesMax) {
        this.bytesMax = bytesMax;
        guessBytesMax = Math.min(bytesMax / 2, rowCacheBytesMax);
    }

    /// True if more rows fit. A quarter of the memory is left for the rows that are written into cached ranges.
    boolean admits(long moreBytes) {
        return bytes + moreBytes <= bytesMax - bytesMax / 4;
    }

    boolean admitsRange() {
        return rangeCount < RANGES_MAX;
    }

    /// True if rows may be cached only because they are read often. They must leave room for ranges with dead rows,
    /// which save more.
    boolean admitsHot() {
        return bytes < hotBytesMax() && rangeCount < RANGES_MAX / 2;
    }

    /// True if a new collection may be cached, although nobody may ever read it in order.
    boolean admitsGuess() {
        return keepsGuesses() && rangeCount < RANGES_MAX / 8 * 3;
    }

    /// True if such a collection may grow.
    boolean keepsGuesses() {
        return bytes < guessBytesMax;
    }

    long hotBytesMax() {
        return bytesMax / 8 * 5;
    }

    /// Counts a search for the next row that has taken a seek in the store.
    ///
    /// @param end the key at which the search has ended
    /// @return true if many searches have ended there lately, so that a range would spare their seeks
    boolean isOftenReached(RowKey end) {
        return searches.count(end.hashCode()) % SEARCHES_MIN == 0;
    }

    /// As [#isOftenReached], for the searches in a collection.
    ///
    /// @param end a key within the collection, or its end
    boolean isOftenSearched(RowKey end) {
        return searches.count(collectionOf(end)) % SEARCHES_MIN == 0;
    }

    /// Counts a read of elements that has missed the cache.
    ///
    /// @return true if the collection has had many such reads lately
    boolean isOftenMissed(RowKey from) {
        age(1);
        return misses.count(collectionOf(from)) >= MISSES_MIN;
    }

    /// As [#isOftenMissed], but a read that begins behind the last one does not count. So a single walk through a
    /// collection, such as a copy, caches nothing.
    ///
    /// @param isLong true for a read of so many rows that the second one should be cached, with all of its pages
    boolean isOftenReread(RowKey from, boolean isLong) {
        int place = misses.placeOf(collectionOf(from));
        long last = missedStarts[place];
        byte[] start = Arrays.copyOfRange(from.bytes(), Key.ELEMENT_PREFIX, Key.ELEMENT_PREFIX + Long.BYTES);
        missedStarts[place] = ByteBuffer.wrap(start).getLong();
        if (Long.compareUnsigned(missedStarts[place], last) > 0)
            return isLong && misses.count(collectionOf(from), 0) >= MISSES_MIN;
        if (isLong) misses.count(collectionOf(from), MISSES_MIN / 2 - 1);
        return isOftenMissed(from);
    }

    /// As [#isOftenMissed], for the heads from one on. Starts that share the slot and two bytes of the hash count as
    /// one.
    boolean isOftenListed(RowKey head) {
        return misses.count((int) Digests.mixed(head.prefix() >>> 24)) >= MISSES_MIN;
    }

    /// Learns that the rows of a collection were not at hand.
    void wasCold(RowKey element) {
        misses.setBack(collectionOf(element), COLD_MISSES);
    }

    private static int collectionOf(RowKey element) {
        return RowKey.hashOf(element.bytes(), 0, Math.min(element.bytes().length, Key.ELEMENT_PREFIX));
    }

    boolean isOverfull() {
        return bytes > bytesMax;
    }

    /// Approximate memory of all ranges, bytes.
    long bytes() {
        return bytes;
    }

    void grew(long moreBytes) {
        bytes += moreBytes;
    }

    /// Counts a new range, without its rows.
    void added(long rangeBytes) {
        rangeCount++;
        bytes += rangeBytes;
    }

    void removed(long rangeBytes) {
        rangeCount--;
        bytes -= rangeBytes;
    }

    /// Includes a partition in the ageing; called when it gets its first range.
    void enlist(CachedRanges user) {
        if (!users.contains(user)) users.add(user);
    }

    /// Counts changes to the rows of any partition. A crowded cache drops the ranges that were not read for longest.
    void age(int moreChanges) {
        if (users.isEmpty()) return;
        changeCount += moreChanges;
        if (changeCount < ROUND_CHANGES) return;
        changeCount = 0;
        users.forEach(CachedRanges::age);
        for (int rounds = UNREAD_ROUNDS_MAX; rounds > 0 && isCrowded(); rounds /= 4)
            for (CachedRanges user : users) user.drop(rounds);
        users.removeIf(CachedRanges::isEmpty);
    }

    private boolean isCrowded() {
        return bytes > bytesMax / 16 * 7 || rangeCount > RANGES_MAX / 4;
    }
}
