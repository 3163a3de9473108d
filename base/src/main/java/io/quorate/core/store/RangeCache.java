package io.quorate.core.store;

import java.util.ArrayList;
import java.util.List;

/// The memory that the [CachedRanges] of a shard's partitions share, and their ageing.
///
/// A full cache takes no new range and evicts none that is in use. Otherwise reads of more rows than fit would keep
/// replacing the ranges that are read most.
final class RangeCache {
    /// Changes to rows between two rounds of ageing. A round looks at every range.
    static final int ROUND_CHANGES = 1 << 16;
    /// Rounds for which a range stays without being read, while half of the memory is free.
    static final int UNREAD_ROUNDS_MAX = 16;

    /// Searches that end at one key before its range is cached.
    static final int SEARCHES_MIN = 32;
    /// Keys whose searches are counted, a power of two. Each has one place, where another key replaces it.
    private static final int PLACES = 64;

    private final long bytesMax;
    private final int[] reachedHashes = new int[PLACES];
    private final int[] reachedCounts = new int[PLACES];
    /// The partitions that have had a range since the last round.
    private final List<CachedRanges> users = new ArrayList<>();

    private long bytes;
    private long changeCount;

    RangeCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// True if a new range fits. A quarter of the memory is left for the rows that are written into cached ranges.
    boolean admits(long moreBytes) {
        return bytes + moreBytes <= bytesMax - bytesMax / 4;
    }

    /// True if rows may be read ahead. They must leave room for ranges with dead rows, which save more.
    boolean isMostlyFree() {
        return bytes < bytesMax / 4;
    }

    /// Counts a search for the next row that has taken a seek in the store.
    ///
    /// @param end the key at which the search has ended
    /// @return true if many searches have ended there lately, so that a range would spare their seeks
    boolean isOftenReached(RowKey end) {
        int place = end.hashCode() & PLACES - 1;
        if (reachedHashes[place] != end.hashCode()) reachedCounts[place] = 0;
        reachedHashes[place] = end.hashCode();
        return ++reachedCounts[place] % SEARCHES_MIN == 0;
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

    /// Includes a partition in the ageing; called when it gets its first range.
    void enlist(CachedRanges user) {
        if (!users.contains(user)) users.add(user);
    }

    /// Counts changes to the rows of any partition, and drops the ranges that were not read for long.
    void age(int moreChanges) {
        if (users.isEmpty()) return;
        changeCount += moreChanges;
        if (changeCount < ROUND_CHANGES) return;
        changeCount = 0;
        int unreadRoundsMax = bytes > bytesMax / 2 ? 1 : UNREAD_ROUNDS_MAX;
        for (CachedRanges user : users) user.age(unreadRoundsMax);
        users.removeIf(CachedRanges::isEmpty);
    }
}
