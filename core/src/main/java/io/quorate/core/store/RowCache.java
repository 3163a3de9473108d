package io.quorate.core.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Recently used rows, by partition and key. Limited by the memory that they take.
///
/// Rows are stored as bytes in a ring of chunks. As objects, they would take most of the garbage collector's
/// time, because a cache constantly replaces old entries. A new row is appended at the ring's hand. A changed
/// row is overwritten in place if its size is the same. When the hand reaches a chunk, it drops the rows that
/// were not used since its last visit, compacts the others, and continues behind them (second chance).
///
/// Format of a row, padded to a multiple of 8 bytes: `| lsn i64 | hash i32 | key length i32 | value length i32,
/// -1 for a deleted row | partition i32 | key | value |`. A place is the offset of a row from the start of the
/// ring, in units of 8 bytes.
final class RowCache {
    /// Most memory that a cache may take, bytes. A place has 31 bits.
    static final long BYTES_MAX = 8L << 30;

    /// Chunks of a large cache. To clean one takes about ten microseconds if the cache has 64 MiB.
    private static final int CHUNKS = 256;
    /// Smallest chunk of a small cache, bytes.
    private static final int CHUNK_BYTES_MIN = 4_096;
    /// Fewest chunks. A single row may fill a chunk.
    private static final int CHUNKS_MIN = 4;
    /// Chunks that are cleaned for one new row before used rows are dropped, too. This limits the work of a
    /// turn.
    private static final int SPARING_CHUNKS_MAX = 4;

    /// Bytes of the cache for each slot that the index may grow to; a slot takes eight more. At most three of four
    /// are used. So a cache whose size is a power of two is full with rows of 86 bytes; smaller rows fill the index
    /// first.
    private static final int BYTES_PER_SLOT = 64;

    private static final int HASH = 8;
    private static final int KEY_LENGTH = 12;
    private static final int VALUE_LENGTH = 16;
    private static final int PARTITION = 20;
    private static final int KEY = 24;
    private static final int UNIT = 8;
    /// Spreads rows with the same key in several partitions; 2^32 divided by the golden ratio.
    private static final int PARTITION_FACTOR = 0x9E3779B9;
    private static final int ABSENT = -1;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final RowIndex index;
    private final int chunkBytes;
    /// Each chunk is allocated when the hand first reaches it.
    private final byte[] @Nullable [] chunks;
    /// End of the rows in each chunk, bytes, including rows that were removed from the index.
    private final int[] ends;

    private int hand;
    private long bytes;

    /// @param bytesMax most memory for the rows, bytes, at most [#BYTES_MAX]
    RowCache(long bytesMax) {
        if (bytesMax > BYTES_MAX) throw new IllegalArgumentException("a row cache of " + bytesMax + " bytes");
        chunkBytes = (int) Math.max(bytesMax / CHUNKS, Math.min(bytesMax / CHUNKS_MIN, CHUNK_BYTES_MIN)) / UNIT * UNIT;
        int chunkCount = chunkBytes == 0 ? 0 : (int) (bytesMax / chunkBytes);
        chunks = new byte[chunkCount][];
        ends = new int[chunkCount];
        long slots = Math.clamp(bytesMax / BYTES_PER_SLOT, 16, 1 << 28);
        index = new RowIndex(Integer.highestOneBit((int) slots));
    }

    /// Memory that the rows take, bytes.
    long bytes() {
        return bytes;
    }

    int count() {
        return index.count();
    }

    /// The version of a row, with a copy of its value; null if the row is not cached.
    @Nullable
    Version get(int partition, RowKey key) {
        int slot = find(partition, key);
        if (slot == RowIndex.NONE) return null;
        index.markUsed(slot);
        int place = index.place(slot);
        byte[] chunk = chunk(place);
        int at = at(place);
        int length = (int) INT.get(chunk, at + VALUE_LENGTH);
        int from = at + KEY + key.bytes().length;
        byte[] value = length == ABSENT ? OrderedStore.ABSENT : Arrays.copyOfRange(chunk, from, from + length);
        return new Version(key, value, (long) LONG.get(chunk, at));
    }

    /// Adds the row, or replaces its older version. If the row is too large, only the older version is dropped.
    void put(int partition, Version version) {
        int slot = find(partition, version.key);
        int size = sizeOf(version);
        if (slot != RowIndex.NONE) {
            int place = index.place(slot);
            if (sizeOf(chunk(place), at(place)) == size) {
                write(partition, version, chunk(place), at(place));
                index.markUsed(slot);
                return;
            }
            index.remove(slot);
            takeBack(place);
        }
        if (size > chunkBytes) return;
        makeRoom(size);
        byte[] chunk = chunkAt(hand);
        write(partition, version, chunk, ends[hand]);
        if (!index.add(hash(partition, version.key), placeOf(hand, ends[hand]))) return;
        ends[hand] += size;
        bytes += size;
    }

    /// Frees a row's bytes if it is the one that was added last: a new row often follows the search that did not find
    /// it.
    private void takeBack(int place) {
        int at = at(place);
        if (place / (chunkBytes / UNIT) != hand) return;
        int size = sizeOf(chunkAt(hand), at);
        if (at + size != ends[hand]) return;
        ends[hand] = at;
        bytes -= size;
    }

    void remove(int partition, RowKey key) {
        int slot = find(partition, key);
        if (slot != RowIndex.NONE) index.remove(slot);
    }

    /// Drops every row, in a time that does not depend on their number.
    void clear() {
        index.clear();
        Arrays.fill(ends, 0);
        hand = 0;
        bytes = 0;
    }

    private static int hash(int partition, RowKey key) {
        return key.hashCode() + partition * PARTITION_FACTOR;
    }

    private int find(int partition, RowKey key) {
        int hash = hash(partition, key);
        for (int slot = index.first(hash); !index.isFree(slot); slot = index.next(slot)) {
            if (index.hasHash(slot, hash) && isRowOf(partition, key, index.place(slot))) return slot;
        }
        return RowIndex.NONE;
    }

    private boolean isRowOf(int partition, RowKey key, int place) {
        byte[] chunk = chunk(place);
        if ((int) INT.get(chunk, at(place) + PARTITION) != partition) return false;
        int from = at(place) + KEY;
        int length = (int) INT.get(chunk, at(place) + KEY_LENGTH);
        return Arrays.equals(chunk, from, from + length, key.bytes(), 0, key.bytes().length);
    }

    private static void write(int partition, Version version, byte[] chunk, int at) {
        byte[] key = version.key.bytes();
        LONG.set(chunk, at, version.lsn);
        INT.set(chunk, at + HASH, hash(partition, version.key));
        INT.set(chunk, at + KEY_LENGTH, key.length);
        INT.set(chunk, at + VALUE_LENGTH, version.isAbsent() ? ABSENT : version.value.length);
        INT.set(chunk, at + PARTITION, partition);
        System.arraycopy(key, 0, chunk, at + KEY, key.length);
        System.arraycopy(version.value, 0, chunk, at + KEY + key.length, version.value.length);
    }

    /// Moves the hand to a chunk with room for a row, and makes room in the index.
    private void makeRoom(int size) {
        for (int cleaned = 0; ends[hand] + size > chunkBytes || index.isFull(); cleaned++) {
            hand = (hand + 1) % chunks.length;
            clean(hand, cleaned < SPARING_CHUNKS_MAX);
        }
    }

    /// Drops the rows of a chunk that were removed from the index, and those that were not used since its last
    /// cleaning.
    ///
    /// @param isSparing true to keep the rows that were used
    private void clean(int number, boolean isSparing) {
        byte[] chunk = chunkAt(number);
        int to = 0;
        for (int from = 0, size; from < ends[number]; from += size) {
            size = sizeOf(chunk, from);
            int hash = (int) INT.get(chunk, from + HASH);
            int slot = index.find(hash, placeOf(number, from));
            if (slot == RowIndex.NONE) continue;
            if (!isSparing || !index.isUsed(slot)) {
                index.remove(slot);
                continue;
            }
            System.arraycopy(chunk, from, chunk, to, size);
            index.move(slot, placeOf(number, to));
            to += size;
        }
        bytes -= ends[number] - to;
        ends[number] = to;
    }

    private byte[] chunkAt(int number) {
        byte[] chunk = chunks[number];
        if (chunk == null) {
            chunk = new byte[chunkBytes];
            chunks[number] = chunk;
        }
        return chunk;
    }

    private byte[] chunk(int place) {
        return chunkAt(place / (chunkBytes / UNIT));
    }

    private int at(int place) {
        return place % (chunkBytes / UNIT) * UNIT;
    }

    private int placeOf(int chunk, int at) {
        return chunk * (chunkBytes / UNIT) + at / UNIT;
    }

    private static int sizeOf(byte[] chunk, int at) {
        int keyLength = (int) INT.get(chunk, at + KEY_LENGTH);
        return sizeOf(keyLength, Math.max(0, (int) INT.get(chunk, at + VALUE_LENGTH)));
    }

    private static int sizeOf(Version version) {
        return sizeOf(version.key.bytes().length, version.value.length);
    }

    private static int sizeOf(int keyLength, int valueLength) {
        long size = (KEY + (long) keyLength + valueLength + UNIT - 1) / UNIT * UNIT;
        return (int) Math.min(size, Integer.MAX_VALUE / UNIT * UNIT);
    }
}
