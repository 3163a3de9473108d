package io.quorate.core.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A node of [PackedRows], as a slotted page: the slots are in key order, and the bytes of a new row are appended. So a
/// change moves no other row.
///
/// A slot is `| 0 u1 | lead u32 | start of the row u31 |`. The lead is the four bytes of the key behind those that all
/// keys of the page share, so a search mostly reads only the row that it finds.
///
/// A row is `| key length i32 | value length i32 | length of the whole value i32 | key | value |`.
sealed class PackedPage permits PackedBranch {
    /// A larger page is split.
    static final int ROWS_MAX = 64;

    static final byte[] NO_BYTES = {};

    /// With a quarter of this, the blocks of a long string take half as long again to read.
    private static final int BYTES_MAX = 32_768;

    /// Memory of the page, of its arrays without their rows, and of its place in a branch.
    private static final int OVERHEAD_BYTES = 160;

    private static final int HEADER_BYTES = 3 * Integer.BYTES;
    private static final int SHARED_BYTES_MAX = 96;
    private static final int START_BITS = 31;
    private static final long START_MASK = (1L << START_BITS) - 1;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /// A new node, and a key that is above all rows in front of the node and not above any of its own.
    record Half(byte[] low, PackedPage node) {}

    private long[] slots;
    private byte[] data;
    /// All keys begin with these bytes.
    private byte[] shared = NO_BYTES;
    /// The length of [#shared], and its first eight bytes. Most searches need only these.
    private int sharedLength;

    private long sharedWord;

    private int size;
    /// End of the rows in [#data], removed ones included.
    private int end;

    private int liveBytes;
    /// True if the last change has added a row behind all others.
    private boolean wasAppended;

    PackedPage(int rowCount, int bytes) {
        slots = new long[rowCount];
        data = new byte[bytes];
    }

    /// Number of rows in the page itself.
    final int size() {
        return size;
    }

    /// Number of the tree's rows in or below the node.
    int count() {
        return size;
    }

    /// Memory of the node without its children.
    long bytes() {
        return OVERHEAD_BYTES + data.length + (long) Long.BYTES * slots.length;
    }

    boolean isOverfull() {
        return size > ROWS_MAX || size > 1 && liveBytes > BYTES_MAX;
    }

    private static int field(byte[] data, int start, int number) {
        return (int) INT.get(data, start + number * Integer.BYTES);
    }

    private static int bytesAt(byte[] data, int start) {
        return HEADER_BYTES + field(data, start, 0) + field(data, start, 1);
    }

    private int start(int index) {
        return (int) (slots[index] & START_MASK);
    }

    private int keyFrom(int index) {
        return start(index) + HEADER_BYTES;
    }

    private int keyTo(int index) {
        return keyFrom(index) + field(data, start(index), 0);
    }

    /// The lowest slot with the lead that begins at an index. Missing bytes count as zeros.
    private static long leadOf(byte[] key, int from, int to) {
        if (to - from >= Integer.BYTES) return Integer.toUnsignedLong((int) INT.get(key, from)) << START_BITS;
        long lead = 0;
        for (int at = from; at < from + Integer.BYTES; at++) lead = lead << Byte.SIZE | (at < to ? key[at] & 0xff : 0);
        return lead << START_BITS;
    }

    // ---- Reading ----

    /// Length of a row's whole value, of which the page may have only a prefix.
    final int length(int index) {
        return field(data, start(index), 2);
    }

    final byte[] key(int index) {
        return Arrays.copyOfRange(data, keyFrom(index), keyTo(index));
    }

    /// The value of a row; null if the page has only a prefix of it.
    final byte @Nullable [] value(int index) {
        int length = field(data, start(index), 1);
        if (length < length(index)) return null;
        return length == 0 ? NO_BYTES : Arrays.copyOfRange(data, keyTo(index), keyTo(index) + length);
    }

    /// Prepares a row for [#show].
    final void enter(RowReader.Row row) {
        row.in(data);
    }

    final void show(int index, RowReader.Row row) {
        int middle = keyTo(index);
        row.at(keyFrom(index), middle, middle + field(data, start(index), 1));
    }

    /// The index of a row; if there is none, the complement of the index that it would get.
    ///
    /// @param from the index at which the key begins
    final int search(byte[] key, int from) {
        int side = compareShared(key, from);
        if (side != 0) return side < 0 ? ~0 : ~size;
        long lead = leadOf(key, from + sharedLength, key.length);
        int low = 0;
        for (int high = size; low < high; ) {
            int half = (low + high) >>> 1;
            long order = (slots[half] & ~START_MASK) - lead;
            if (order == 0) order = Arrays.compareUnsigned(data, keyFrom(half), keyTo(half), key, from, key.length);
            if (order == 0) return half;
            if (order < 0) low = half + 1;
            else high = half;
        }
        return ~low;
    }

    /// 0 if a key begins with the [#shared] bytes. Otherwise the sign tells its side of all keys.
    private int compareShared(byte[] key, int from) {
        if (sharedLength == 0) return 0;
        if (key.length - from >= Long.BYTES) {
            long word = (long) LONG.get(key, from) & -1L << Byte.SIZE * Math.max(0, Long.BYTES - sharedLength);
            if (word != sharedWord || sharedLength <= Long.BYTES) return Long.compareUnsigned(word, sharedWord);
        }
        return Arrays.compareUnsigned(key, from, Math.min(key.length, from + sharedLength), shared, 0, sharedLength);
    }

    // ---- Changing ----

    /// Adds a row, or replaces its value.
    ///
    /// @param found the result of [#search]
    final void put(int found, byte[] key, int from, byte[] value, int length) {
        int index = found < 0 ? ~found : found;
        int keyLength = key.length - from;
        int bytes = HEADER_BYTES + keyLength + value.length;
        wasAppended = index == size;
        boolean isShared = found >= 0 || index > 0 && index < size || size > 0 && compareShared(key, from) == 0;
        if (found < 0 || bytesAt(data, start(index)) != bytes) {
            if (found >= 0) dropSlots(index, index + 1);
            addSlot(index, isShared ? leadOf(key, from + sharedLength, key.length) : 0, bytes);
        }
        int start = start(index);
        INT.set(data, start, keyLength);
        INT.set(data, start + Integer.BYTES, value.length);
        INT.set(data, start + 2 * Integer.BYTES, length);
        System.arraycopy(key, from, data, start + HEADER_BYTES, keyLength);
        System.arraycopy(value, 0, data, start + HEADER_BYTES + keyLength, value.length);
        if (!isShared) fitLeads();
    }

    /// Finds the shared bytes anew, and the leads behind them. The page must have a row.
    private void fitLeads() {
        int common = Arrays.mismatch(data, keyFrom(0), keyTo(0), data, keyFrom(size - 1), keyTo(size - 1));
        sharedLength = Math.min(common < 0 ? keyTo(0) - keyFrom(0) : common, SHARED_BYTES_MAX);
        shared = Arrays.copyOfRange(data, keyFrom(0), keyFrom(0) + sharedLength);
        sharedWord = RowKey.prefixOf(shared);
        for (int i = 0; i < size; i++) slots[i] = leadOf(data, keyFrom(i) + sharedLength, keyTo(i)) | start(i);
    }

    /// Adds a slot, and room for the bytes of its row.
    private void addSlot(int index, long lead, int bytes) {
        if (bytes > data.length - end) {
            // An array that is kept spares the old generation a dead one for every few changes.
            int needed = liveBytes + bytes;
            compact(needed + needed / 8 <= data.length ? data.length : needed + Math.min(needed, BYTES_MAX) / 2);
        }
        if (size == slots.length) slots = Arrays.copyOf(slots, Math.min(2 * size + 4, ROWS_MAX + 1));
        System.arraycopy(slots, index, slots, index + 1, size - index);
        slots[index] = lead | end;
        size++;
        end += bytes;
        liveBytes += bytes;
    }

    /// Removes the rows with `from <= index < to`.
    final void remove(int from, int to) {
        if (from == to) return;
        dropSlots(from, to);
        if (liveBytes >= data.length / 4) return;
        compact(liveBytes);
        slots = Arrays.copyOf(slots, size);
    }

    private void dropSlots(int from, int to) {
        for (int index = from; index < to; index++) liveBytes -= bytesAt(data, start(index));
        System.arraycopy(slots, to, slots, from, size - to);
        size -= to - from;
    }

    /// Leaves out the bytes of removed rows.
    private void compact(int capacity) {
        byte[] former = capacity == data.length ? data.clone() : data;
        if (capacity != data.length) data = new byte[capacity];
        end = 0;
        for (int index = 0; index < size; index++) {
            int bytes = bytesAt(former, start(index));
            System.arraycopy(former, start(index), data, end, bytes);
            slots[index] += end - start(index);
            end += bytes;
        }
    }

    /// Gives up the upper half of the node. Rows that arrive in order leave full leaves behind.
    Half split() {
        int half = wasAppended ? size - 1 : size / 2;
        // The shortest key above the last row of this half keeps the branches small.
        int common = Arrays.mismatch(data, keyFrom(half - 1), keyTo(half - 1), data, keyFrom(half), keyTo(half));
        byte[] low = Arrays.copyOfRange(data, keyFrom(half), keyFrom(half) + common + 1);
        var upper = new PackedPage(size, Math.min(wasAppended ? liveBytes + liveBytes / 16 : liveBytes, BYTES_MAX));
        moveTo(upper, half);
        return new Half(low, upper);
    }

    /// Moves the rows from an index on to an empty page. Each of the two must have a row afterwards.
    final void moveTo(PackedPage upper, int first) {
        for (int index = first; index < size; index++) {
            int bytes = bytesAt(data, start(index));
            upper.addSlot(index - first, 0, bytes);
            System.arraycopy(data, start(index), upper.data, upper.start(index - first), bytes);
        }
        remove(first, size);
        upper.fitLeads();
        fitLeads();
    }
}
