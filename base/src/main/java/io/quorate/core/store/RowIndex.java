package io.quorate.core.store;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The index of [RowCache]: finds the place of a row by the hash of its key. A hash table of numbers that grows with
/// its rows, so that the index of a few rows fits into the processor's caches.
///
/// The table consists of segments with open addressing. The high bits of a hash choose the segment, the low bits a slot
/// in it. A segment that fills up is split in two, so no step of the growth takes long (extendible hashing).
///
/// A slot holds `| hash 32 | place + 1, 32 |`, or 0 if it is free. The number of a slot is valid until the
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

    private static final int SEGMENT_BYTES = SEGMENT_SLOTS * Long.BYTES;

    private final CacheBlocks source;
    /// Number of the low bits of a slot's number that are its position in a block.
    private final int blockBits;
    private final int countMax;
    /// Most high bits that choose a segment.
    private final int depthMax;

    /// The slots of all segments, by their numbers. Blocks are kept for later segments when the table is cleared.
    private final List<ByteBuffer> blocks = new ArrayList<>();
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
    /// @param blockBytes the preferred size of blocks: a power of two, or 0
    RowIndex(int slotsMax, CacheBlocks source, int blockBytes) {
        this.source = source;
        blockBits = Integer.numberOfTrailingZeros(Math.max(blockBytes, SEGMENT_BYTES) / Long.BYTES);
        countMax = slotsMax / 4 * 3;
        depthMax = Math.max(0, Integer.numberOfTrailingZeros(slotsMax) - SEGMENT_BITS);
        clear();
    }

    /// Drops every row, in a time that does not depend on their number.
    void clear() {
        counts = new int[1];
        depths = new int[1];
        directory = new int[1];
        depth = 0;
        segmentCount = 0;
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

    /// The slot at which the search for a hash begins. The table must not be empty.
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
        return (int) at(slot) - 1;
    }

    /// Loads the slots at which the searches for some hashes begin: see [CacheBlocks#prefetch]. The table must not be
    /// empty.
    ///
    /// @param positions working memory, with room for one number for each hash
    void prefetch(int[] hashes, int hashCount, long[] positions) {
        for (int i = 0; i < hashCount; i++) positions[i] = (long) first(hashes[i]) * Long.BYTES;
        source.prefetch(blocks, positions, hashCount);
    }

    /// The place of the first row with a hash; [#NONE] if there is none. The table must not be empty.
    int likelyPlace(int hash) {
        int slot = first(hash);
        long entry = at(slot);
        while (entry != 0 && hashOf(entry) != hash) {
            slot = next(slot);
            entry = at(slot);
        }
        return (int) entry - 1;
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
        if (segmentCount == 0) addSegment();
        int segment = segmentOf(hash);
        if (counts[segment] >= SPLIT_COUNT && depths[segment] < depthMax) split(segment, hash);
        if (counts[segmentOf(hash)] >= SEGMENT_COUNT_MAX) return false;
        insert(entry(hash, place));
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
        int added = addSegment();
        int shared = ++depths[segment];
        depths[added] = shared;
        int half = 1 << depth - shared;
        int from = hash >>> Integer.SIZE - depth & -half | half;
        Arrays.fill(directory, from, from + half, added);

        long[] entries = new long[SEGMENT_SLOTS];
        for (int i = 0; i < SEGMENT_SLOTS; i++) entries[i] = at(segment << SEGMENT_BITS | i);
        empty(segment);
        for (long entry : entries) if (entry != 0) insert(entry);
    }

    /// @return the number of the new, empty segment
    private int addSegment() {
        if (segmentCount << SEGMENT_BITS >>> blockBits == blocks.size()) {
            blocks.add(source.take(Long.BYTES << blockBits).order(ByteOrder.LITTLE_ENDIAN));
        }
        empty(segmentCount);
        return segmentCount++;
    }

    private void empty(int segment) {
        for (int i = 0; i < SEGMENT_SLOTS; i++) set(segment << SEGMENT_BITS | i, 0);
        counts[segment] = 0;
    }

    private void doubleDirectory() {
        int[] doubled = new int[2 * directory.length];
        for (int i = 0; i < doubled.length; i++) doubled[i] = directory[i / 2];
        directory = doubled;
        depth++;
        counts = Arrays.copyOf(counts, doubled.length);
        depths = Arrays.copyOf(depths, doubled.length);
    }

    /// Gives the row of a slot a new place.
    void move(int slot, int place) {
        set(slot, entry(hashOf(at(slot)), place));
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

    private static long entry(int hash, int place) {
        return (long) hash << 32 | place + 1L;
    }

    private static int hashOf(long entry) {
        return (int) (entry >>> 32);
    }

    private long at(int slot) {
        return blocks.get(slot >>> blockBits).getLong(offsetOf(slot));
    }

    private void set(int slot, long entry) {
        blocks.get(slot >>> blockBits).putLong(offsetOf(slot), entry);
    }

    private int offsetOf(int slot) {
        return (slot & (1 << blockBits) - 1) * Long.BYTES;
    }
}
