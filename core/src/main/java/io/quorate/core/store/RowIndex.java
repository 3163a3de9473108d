package io.quorate.core.store;

import java.util.Arrays;

/// The index of [RowCache]: finds the place of a row by the hash of its key. A hash table of numbers that grows with
/// its rows, so that the index of a few rows fits into the processor's caches.
///
/// The table consists of segments with open addressing. The high bits of a hash choose the segment, the low bits a slot
/// in it. A segment that fills up is split in two, so no step of the growth takes long (extendible hashing).
///
/// A slot holds `| hash 32 | used 1 | place + 1, 31 |`, or 0 if it is free. The number of a slot is valid until the
/// next row is added or removed.
final class RowIndex {
    /// Returned if there is no slot.
    static final int NONE = -1;

    /// Slots of a segment, as a power of two. To split a segment takes some tens of microseconds.
    private static final int SEGMENT_BITS = 12;

    private static final int SEGMENT_SLOTS = 1 << SEGMENT_BITS;
    private static final int SLOT_MASK = SEGMENT_SLOTS - 1;
    /// Rows at which a segment is split: searches for rows that are missing become long above this.
    private static final int SPLIT_COUNT = SEGMENT_SLOTS / 4 * 3;
    /// Most rows of a segment that cannot be split. Only keys that were chosen for their hashes reach it.
    private static final int SEGMENT_COUNT_MAX = SEGMENT_SLOTS / 8 * 7;

    private static final long USED = 1L << 31;
    private static final long PLACE_MASK = USED - 1;

    private final int countMax;
    /// Most high bits that choose a segment.
    private final int depthMax;

    /// The slots of each segment, by its number.
    private long[][] slots;
    /// Number of rows in each segment.
    private int[] counts;
    /// Number of high bits that all hashes of each segment share.
    private int[] depths;
    /// The segment for each value of the highest [#depth] bits.
    private int[] directory;

    private int depth;
    private int segmentCount;
    private int count;

    /// @param slotsMax a power of two, at most 2^30
    RowIndex(int slotsMax) {
        countMax = slotsMax / 4 * 3;
        depthMax = Math.max(0, Integer.numberOfTrailingZeros(slotsMax) - SEGMENT_BITS);
        clear();
    }

    /// Drops every row, in a time that does not depend on their number.
    void clear() {
        slots = new long[][] {new long[SEGMENT_SLOTS]};
        counts = new int[1];
        depths = new int[1];
        directory = new int[1];
        depth = 0;
        segmentCount = 1;
        count = 0;
    }

    /// Number of rows.
    int count() {
        return count;
    }

    /// True if a row has to be removed before another is added.
    boolean isFull() {
        return count >= countMax;
    }

    /// The slot at which the search for a hash begins.
    int first(int hash) {
        return segmentOf(hash) << SEGMENT_BITS | hash & SLOT_MASK;
    }

    private int segmentOf(int hash) {
        return directory[(int) (Integer.toUnsignedLong(hash) >>> Integer.SIZE - depth)];
    }

    /// The next slot to search, after one that holds another row.
    int next(int slot) {
        return slot & ~SLOT_MASK | slot + 1 & SLOT_MASK;
    }

    boolean isFree(int slot) {
        return at(slot) == 0;
    }

    /// True if the row of a slot has this hash.
    boolean hasHash(int slot, int hash) {
        return hashOf(at(slot)) == hash;
    }

    /// The place of a slot's row in the cache.
    int place(int slot) {
        return (int) ((at(slot) & PLACE_MASK) - 1);
    }

    /// True if the row of a slot was used since [#move].
    boolean isUsed(int slot) {
        return (at(slot) & USED) != 0;
    }

    void markUsed(int slot) {
        set(slot, at(slot) | USED);
    }

    /// The slot of the row at a place; [#NONE] if that row was removed.
    int find(int hash, int place) {
        for (int slot = first(hash); !isFree(slot); slot = next(slot)) if (place(slot) == place) return slot;
        return NONE;
    }

    /// Adds a row that is not in the table, unless too many rows have similar hashes.
    ///
    /// @return false if the row was not added
    boolean add(int hash, int place) {
        int segment = segmentOf(hash);
        if (counts[segment] >= SPLIT_COUNT && depths[segment] < depthMax) split(segment, hash);
        if (counts[segmentOf(hash)] >= SEGMENT_COUNT_MAX) return false;
        insert((long) hash << 32 | place + 1);
        count++;
        return true;
    }

    private void insert(long entry) {
        int slot = first(hashOf(entry));
        while (!isFree(slot)) slot = next(slot);
        set(slot, entry);
        counts[slot >>> SEGMENT_BITS]++;
    }

    /// Moves the rows whose next bit is 1 to a new segment.
    ///
    /// @param hash any hash of the segment
    private void split(int segment, int hash) {
        if (depths[segment] == depth) doubleDirectory();
        int added = segmentCount++;
        int shared = ++depths[segment];
        depths[added] = shared;
        int half = 1 << depth - shared;
        int from = hash >>> Integer.SIZE - depth & -half | half;
        Arrays.fill(directory, from, from + half, added);

        long[] entries = slots[segment];
        slots[segment] = new long[SEGMENT_SLOTS];
        slots[added] = new long[SEGMENT_SLOTS];
        counts[segment] = 0;
        for (long entry : entries) if (entry != 0) insert(entry);
    }

    private void doubleDirectory() {
        int[] doubled = new int[2 * directory.length];
        for (int i = 0; i < doubled.length; i++) doubled[i] = directory[i / 2];
        directory = doubled;
        depth++;
        slots = Arrays.copyOf(slots, doubled.length);
        counts = Arrays.copyOf(counts, doubled.length);
        depths = Arrays.copyOf(depths, doubled.length);
    }

    /// Gives the row of a slot a new place, and marks the row as not used.
    void move(int slot, int place) {
        set(slot, (long) hashOf(at(slot)) << 32 | place + 1);
    }

    /// Empties a slot, and closes the gap in the probe sequences that pass it (Knuth 6.4, algorithm R).
    void remove(int emptied) {
        count--;
        counts[emptied >>> SEGMENT_BITS]--;
        int hole = emptied;
        for (int slot = next(hole); !isFree(slot); slot = next(slot)) {
            int stepsFromHome = slot - hashOf(at(slot)) & SLOT_MASK;
            if (stepsFromHome >= (slot - hole & SLOT_MASK)) {
                set(hole, at(slot));
                hole = slot;
            }
        }
        set(hole, 0);
    }

    private static int hashOf(long entry) {
        return (int) (entry >>> 32);
    }

    private long at(int slot) {
        return slots[slot >>> SEGMENT_BITS][slot & SLOT_MASK];
    }

    private void set(int slot, long entry) {
        slots[slot >>> SEGMENT_BITS][slot & SLOT_MASK] = entry;
    }
}
