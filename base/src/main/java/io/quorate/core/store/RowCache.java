package io.quorate.core.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Recently used rows, by partition and key. Limited by the memory that they take.
///
/// Rows are stored as bytes ([CachedRow]) in chunks. As objects, they would take most of the garbage collector's time,
/// because a cache constantly replaces old entries. A changed row is overwritten in place if its size is the same.
/// Other rows are appended to the open chunk. When that is full, the next one is:
///
/// 1. a chunk that is half empty, because its rows were replaced or deleted;
/// 2. else a new chunk, if there is memory;
/// 3. else the next chunk in turn. Its rows are dropped unless they were used since its last turn (second chance).
///
/// The former rows of the open chunk are moved or dropped one by one, as room is needed. The place of a row is its
/// offset from the start of the first chunk, in units of [CachedRow#UNIT].
final class RowCache {
    /// Most memory that a cache may take, bytes. A place has 31 bits.
    static final long BYTES_MAX = 8L << 30;

    /// The last-level cache of a usual server's processor.
    static final long PROCESSOR_CACHE_BYTES = 32L << 20;

    /// Bytes of rows above which [#prefetch] saves more time than it takes. This is far below the size of the
    /// last-level cache, because the objects of requests push rows out of it.
    static final long PREFETCH_BYTES_MIN = 4L << 20;

    /// Largest chunk. A single row may fill a chunk.
    private static final int CHUNK_BYTES_MAX = 4 << 20;
    /// Smallest chunk, unless the cache would have fewer than [#CHUNKS_MIN].
    private static final int CHUNK_BYTES_MIN = 4_096;
    /// Chunks of a cache whose chunks are between these sizes, at least.
    private static final int CHUNKS = 64;

    private static final int CHUNKS_MIN = 4;
    /// Chunks that must be spare for one to be taken: the node's other memory comes and goes.
    private static final int SPARE_CHUNKS = 4;
    /// Used rows that are kept to make room for one new row; further ones are dropped. This limits the work of a turn.
    private static final int SPARED_MAX = 1_024;
    /// Bytes of values that are copied in or out between two looks at the spare memory: the copies take memory, too.
    private static final int COPIED_BYTES_MAX = 4 << 20;
    /// Memory that is left to other work for each byte of the largest recent value: the copies of several such values.
    private static final int COPIES_MAX = 16;
    /// The largest recent value counts for 1/256 less after each look: some ten seconds of ticks halve it.
    private static final int FADING_SHIFT = 8;

    /// With so much spare memory, an unused cache skips [#REST_TICKS] looks: half a second.
    private static final long AMPLE_BYTES = 256L << 20;

    private static final int REST_TICKS = 9;

    /// Bytes of the cache for each slot that the index may grow to; a slot takes eight more. At most three of four
    /// are used. So a cache whose size is a power of two is full with rows of 86 bytes; smaller rows fill the index
    /// first.
    private static final int BYTES_PER_SLOT = 64;

    /// Spreads rows with the same key in several partitions; 2^32 divided by the golden ratio. It is odd, so such rows
    /// never have the same hash, and a row need not store its partition.
    private static final int PARTITION_FACTOR = 0x9E3779B9;

    /// A line of the processor's cache.
    private static final long LINE_BYTES = 64;
    /// Lines that are loaded ahead for a row, whose size is not known yet.
    private static final int PREFETCHED_LINES = 3;

    private final CacheBlocks blocks;
    private final RowIndex index;
    /// A power of two, or 0.
    private final int chunkBytes;
    /// Number of the low bits of a place that are its offset in the chunk.
    private final int offsetBits;

    private final List<ByteBuffer> chunks = new ArrayList<>();
    /// End of the rows in each chunk, bytes. In the open chunk: end of its former rows.
    private final int[] ends;
    /// Bytes of the rows in each chunk that are in the index and have a value.
    private final int[] liveBytes;
    /// The row that was found or written last.
    private final CachedRow row = new CachedRow();

    /// Number of the open chunk; -1 if there is none.
    private int open = -1;
    /// Where the next row is written in the open chunk.
    private int to;
    /// The first former row of the open chunk that is neither moved nor dropped yet.
    private int from;
    /// True if unused rows of the open chunk are dropped.
    private boolean isEvicting;
    /// The chunk whose rows were evicted last.
    private int hand = -1;

    private long bytes;
    private long copiedBytes;

    /// Working memory of [#prefetch].
    private long[] positions = {};

    /// Size of the largest recent value.
    private long largestBytes;

    /// Ticks without a look at the spare memory that are left, unless the cache is used.
    private int restTicks;

    /// @param bytesMax most memory for the rows, bytes, at most [#BYTES_MAX]
    RowCache(long bytesMax, CacheBlocks blocks) {
        if (bytesMax > BYTES_MAX) throw new IllegalArgumentException("a row cache of " + bytesMax + " bytes");
        this.blocks = blocks;
        long smallest = Math.min(bytesMax / CHUNKS_MIN, CHUNK_BYTES_MIN);
        chunkBytes = Integer.highestOneBit((int) Math.clamp(bytesMax / CHUNKS, smallest, CHUNK_BYTES_MAX));
        offsetBits = Integer.numberOfTrailingZeros(chunkBytes / CachedRow.UNIT);
        int chunkCountMax = chunkBytes == 0 ? 0 : (int) (bytesMax / chunkBytes);
        ends = new int[chunkCountMax];
        liveBytes = new int[chunkCountMax];
        int slots = Math.clamp(bytesMax / BYTES_PER_SLOT, 16, 1 << 28);
        index = new RowIndex(Integer.highestOneBit(slots), blocks, chunkBytes);
    }

    /// Memory that the rows take, bytes.
    long bytes() {
        return bytes;
    }

    int count() {
        return index.count();
    }

    boolean has(int partition, RowKey key) {
        return find(hash(partition, key), key) != RowIndex.NONE;
    }

    /// Loads rows into the processor's cache. A lookup waits for memory twice, for the index and for the row. In a loop
    /// whose loads do not depend on each other, these waits overlap.
    ///
    /// @param hashes the hash codes of their keys; overwritten
    void prefetch(int partition, int[] hashes, int count) {
        if (index.count() == 0) return;
        if (positions.length < PREFETCHED_LINES * count) positions = new long[PREFETCHED_LINES * count];
        for (int i = 0; i < count; i++) hashes[i] += partition * PARTITION_FACTOR;
        index.prefetch(hashes, count, positions);

        long lastPosition = (long) chunks.size() * chunkBytes - 1;
        int lineCount = 0;
        for (int i = 0; i < count; i++) {
            int place = index.likelyPlace(hashes[i]);
            if (place == RowIndex.NONE) continue;
            for (int line = 0; line < PREFETCHED_LINES; line++)
                positions[lineCount++] = Math.min((long) place * CachedRow.UNIT + line * LINE_BYTES, lastPosition);
        }
        blocks.prefetch(chunks, positions, lineCount);
    }

    /// The version of a row, with a copy of its value; null if the row is not cached.
    ///
    /// The sequence number of a row that is older than 2^29 records is too high, but never above `newestLsn`.
    /// A read then waits for more records than it needs, which is safe.
    ///
    /// @param newestLsn sequence number of the partition's newest record
    @Nullable
    Version get(int partition, RowKey key, long newestLsn) {
        if (find(hash(partition, key), key) == RowIndex.NONE) return null;
        row.markUsed(true);
        Version version = row.version(key, newestLsn);
        copied(version);
        return version;
    }

    /// Adds the row, or replaces its older version. If the row is too large, only the older version is dropped.
    void put(int partition, Version version) {
        copied(version); // first: it may drop rows
        int hash = hash(partition, version.key);
        put(hash, find(hash, version.key), version);
    }

    /// As [#put], but only for a row that has an older version here.
    void replace(int partition, Version version) {
        copied(version);
        int hash = hash(partition, version.key);
        int slot = find(hash, version.key);
        if (slot != RowIndex.NONE) put(hash, slot, version);
    }

    /// @param slot that of [#row], or [RowIndex#NONE]
    private void put(int hash, int slot, Version version) {
        long size = CachedRow.sizeOf(version);
        if (slot != RowIndex.NONE) {
            int place = index.place(slot);
            if (row.size() == size && row.isAbsent() == version.isAbsent()) {
                row.write(chunks.get(chunkOf(place)), offsetOf(place), hash, version, true);
                return;
            }
            free(place);
            if (size <= roomBytes()) {
                index.move(slot, placeOf(open, to));
                append(hash, version);
                return;
            }
            index.remove(slot);
        }
        if (size > chunkBytes) return;
        makeRoom((int) size);
        if (index.add(hash, placeOf(open, to))) append(hash, version);
    }

    private void append(int hash, Version version) {
        row.write(chunks.get(open), to, hash, version, false);
        to += row.size();
        count(open, row.size());
    }

    void remove(int partition, RowKey key) {
        int slot = find(hash(partition, key), key);
        if (slot != RowIndex.NONE) drop(slot);
    }

    /// Drops every row, in a time that does not depend on their number.
    void clear() {
        index.clear();
        Arrays.fill(ends, 0);
        Arrays.fill(liveBytes, 0);
        open = -1;
        bytes = 0;
    }

    // ---- Single rows ----

    private static int hash(int partition, RowKey key) {
        return key.hashCode() + partition * PARTITION_FACTOR;
    }

    /// The slot of a row, which becomes [#row].
    private int find(int hash, RowKey key) {
        if (index.count() == 0) return RowIndex.NONE;
        for (int slot = index.first(hash); !index.isFree(slot); slot = index.next(slot)) {
            if (!index.hasHash(slot, hash)) continue;
            int place = index.place(slot);
            if (row.read(chunks.get(chunkOf(place)), offsetOf(place)).hasKey(key)) return slot;
        }
        return RowIndex.NONE;
    }

    /// The slot of [#row].
    private int slotAt(int chunk, int offset) {
        return index.find(row.hash(), placeOf(chunk, offset));
    }

    /// Drops [#row].
    private void drop(int slot) {
        free(index.place(slot));
        index.remove(slot);
    }

    /// Frees the bytes of [#row].
    private void free(int place) {
        row.markRemoved();
        count(chunkOf(place), -row.size());
        // A new row often follows the search that did not find it, and then takes the place of its note.
        if (chunkOf(place) == open && offsetOf(place) + row.size() == to) to = offsetOf(place);
    }

    /// Counts the bytes of [#row] in or out.
    private void count(int chunk, int moreBytes) {
        bytes += moreBytes;
        if (!row.isAbsent()) liveBytes[chunk] += moreBytes;
    }

    private int chunkOf(int place) {
        return place >>> offsetBits;
    }

    private int offsetOf(int place) {
        return place * CachedRow.UNIT & chunkBytes - 1;
    }

    private int placeOf(int chunk, int offset) {
        return chunk << offsetBits | offset / CachedRow.UNIT;
    }

    // ---- Room ----

    /// Makes room for a row in the open chunk and in the index.
    private void makeRoom(int size) {
        for (int spared = 0; roomBytes() < size || index.isFull(); ) {
            if (open < 0 || from >= ends[open]) openNext(size);
            else if (passFormerRow(spared < SPARED_MAX)) spared++;
        }
    }

    private int roomBytes() {
        if (open < 0) return 0;
        return (from < ends[open] ? from : chunkBytes) - to;
    }

    /// Moves or drops the next former row of the open chunk.
    ///
    /// @param isSparing false to evict a row although it was used
    /// @return true if the row has got its second chance
    private boolean passFormerRow(boolean isSparing) {
        ByteBuffer chunk = chunks.get(open);
        int offset = from;
        int size = row.read(chunk, offset).size();
        from += size;
        if (row.isRemoved()) return false;
        boolean isAtStake = isEvicting || row.isAbsent();
        if (isAtStake && !(isSparing && row.isUsed())) {
            drop(slotAt(open, offset));
            return false;
        }
        if (isAtStake) row.markUsed(false);
        if (offset != to) {
            index.move(slotAt(open, offset), placeOf(open, to));
            chunk.put(to, chunk, offset, size);
        }
        to += size;
        return isAtStake;
    }

    private void openNext(int size) {
        if (open >= 0) ends[open] = to;
        int emptiest = emptiestChunk();
        boolean isHalfEmpty = emptiest >= 0 && liveBytes[emptiest] <= Math.min(chunkBytes / 2, chunkBytes - size);
        isEvicting = index.isFull() || !isHalfEmpty && !mayGrow();
        if (isEvicting) {
            hand = (hand + 1) % chunks.size();
            open = hand;
        } else if (isHalfEmpty) {
            open = emptiest;
        } else {
            open = chunks.size();
            chunks.add(blocks.take(chunkBytes).order(CachedRow.ORDER));
        }
        from = 0;
        to = 0;
    }

    /// The chunk with the fewest live bytes, but not the open one, whose rows are the newest; -1 if there is none.
    private int emptiestChunk() {
        int emptiest = -1;
        for (int i = 0; i < chunks.size(); i++) {
            if (i != open && (emptiest < 0 || liveBytes[i] < liveBytes[emptiest])) emptiest = i;
        }
        return emptiest;
    }

    private boolean mayGrow() {
        return chunks.size() < CHUNKS_MIN || chunks.size() < ends.length && spareBytes() / SPARE_CHUNKS >= chunkBytes;
    }

    // ---- Memory for other work ----

    private long spareBytes() {
        return blocks.spareBytes(COPIES_MAX * largestBytes);
    }

    private void copied(Version version) {
        largestBytes = Math.max(largestBytes, version.value().length);
        copiedBytes += version.value().length;
        if (copiedBytes > COPIED_BYTES_MAX) fit();
    }

    /// As [#fit], but rarely while the cache is unused and much memory is spare: each look reads files of the system.
    void tick() {
        if (copiedBytes > 0 || restTicks == 0) {
            fit();
            return;
        }
        restTicks--;
        fade();
    }

    private void fade() {
        largestBytes -= largestBytes >> FADING_SHIFT;
    }

    /// Returns chunks, with their rows, as far as the node needs the memory. A chunk takes some milliseconds, so one
    /// call returns no more than the copies of recent values may need, and two of the largest chunks.
    void fit() {
        long returnedBytesMax = 2L * CHUNK_BYTES_MAX + COPIES_MAX * largestBytes;
        fade();
        copiedBytes = 0;
        if (chunks.size() <= CHUNKS_MIN) return;
        long spare = Math.max(spareBytes(), -returnedBytesMax);
        restTicks = spare >= AMPLE_BYTES ? REST_TICKS : 0;
        for (; spare < 0 && chunks.size() > CHUNKS_MIN; spare += chunkBytes) {
            int last = chunks.size() - 1;
            if (last == open) {
                open = -1;
                dropRows(last, 0, to);
                dropRows(last, from, ends[last]);
            } else {
                dropRows(last, 0, ends[last]);
            }
            ends[last] = 0;
            blocks.giveBack(chunks.removeLast());
        }
    }

    private void dropRows(int chunk, int first, int end) {
        for (int offset = first; offset < end; offset += row.size()) {
            if (!row.read(chunks.get(chunk), offset).isRemoved()) drop(slotAt(chunk, offset));
        }
    }
}
