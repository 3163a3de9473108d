package io.quorate.core.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Some rows of [PackedRows], as a slotted page: the slots are in key order, and the bytes of a new row are appended.
/// So a change moves no other row, and a search mostly compares the [leads][PackedRows#leadOf] in the slots.
///
/// A row is `| key length i32 | value length i32 | length of the whole value i32 | key | value |`.
final class PackedLeaf implements PackedRows.Node {
    /// A larger leaf is split.
    private static final int ROWS_MAX = 64;

    private static final int BYTES_MAX = 8_192;
    /// Memory of the leaf, of the headers of its arrays, and of its place in a branch.
    private static final int OVERHEAD_BYTES = 112;

    private static final int HEADER_BYTES = 3 * Integer.BYTES;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private long[] leads;
    /// The index of each row in [#data].
    private int[] starts;

    private byte[] data;
    private int count;
    /// End of the rows in [#data], removed ones included.
    private int end;

    private int liveBytes;
    /// True if the last change has added a row behind all others.
    private boolean wasAppended;

    PackedLeaf() {
        this(0, 0);
    }

    private PackedLeaf(int rowCount, int bytes) {
        leads = new long[rowCount];
        starts = new int[rowCount];
        data = new byte[bytes];
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public long bytes() {
        return OVERHEAD_BYTES + data.length + (long) (Long.BYTES + Integer.BYTES) * starts.length;
    }

    @Override
    public boolean isOverfull() {
        return count > ROWS_MAX || count > 1 && liveBytes > BYTES_MAX;
    }

    private static int field(byte[] data, int start, int number) {
        return (int) INT.get(data, start + number * Integer.BYTES);
    }

    private static int sizeAt(byte[] data, int start) {
        return HEADER_BYTES + field(data, start, 0) + field(data, start, 1);
    }

    private int keyFrom(int index) {
        return starts[index] + HEADER_BYTES;
    }

    private int keyTo(int index) {
        return keyFrom(index) + field(data, starts[index], 0);
    }

    // ---- Reading ----

    /// Length of a row's whole value, of which the leaf may have only a prefix.
    int length(int index) {
        return field(data, starts[index], 2);
    }

    /// Prepares a row for [#show].
    void enter(RowReader.Row row) {
        row.in(data);
    }

    void show(int index, RowReader.Row row) {
        int middle = keyTo(index);
        row.at(keyFrom(index), middle, middle + field(data, starts[index], 1));
    }

    /// Number of rows in front of a key.
    int rank(byte[] key, long lead) {
        int index = search(key, lead);
        return index < 0 ? ~index : index;
    }

    /// See [PackedRows#value].
    byte @Nullable [] value(byte[] key, long lead) {
        int index = search(key, lead);
        if (index < 0) return OrderedStore.ABSENT;
        int length = field(data, starts[index], 1);
        return length < length(index) ? null : Arrays.copyOfRange(data, keyTo(index), keyTo(index) + length);
    }

    /// The index of a row; if there is none, the complement of the index that it would get.
    int search(byte[] key, long lead) {
        if (wasAppended && count > 0 && leads[count - 1] < lead) return ~count;
        int low = 0;
        for (int high = count; low < high; ) {
            int half = (low + high) >>> 1;
            int order = leads[half] != lead
                    ? Long.compare(leads[half], lead)
                    : Arrays.compareUnsigned(data, keyFrom(half), keyTo(half), key, 0, key.length);
            if (order == 0) return half;
            if (order < 0) low = half + 1;
            else high = half;
        }
        return ~low;
    }

    // ---- Changing ----

    /// Adds a row, or replaces its value.
    ///
    /// @return whether the row is new
    boolean put(byte[] key, long lead, byte[] value, int length) {
        int found = search(key, lead);
        int index = found < 0 ? ~found : found;
        int size = HEADER_BYTES + key.length + value.length;
        wasAppended = index == count;
        if (found < 0 || sizeAt(data, starts[index]) != size) {
            if (found >= 0) dropSlots(index, index + 1);
            addSlot(index, lead, size);
        }
        int start = starts[index];
        INT.set(data, start, key.length);
        INT.set(data, start + Integer.BYTES, value.length);
        INT.set(data, start + 2 * Integer.BYTES, length);
        System.arraycopy(key, 0, data, start + HEADER_BYTES, key.length);
        System.arraycopy(value, 0, data, start + HEADER_BYTES + key.length, value.length);
        return found < 0;
    }

    /// Adds a slot, and room for the bytes of its row.
    private void addSlot(int index, long lead, int size) {
        if (size > data.length - end) {
            // An array that is kept spares the old generation a dead one for every few changes.
            int needed = liveBytes + size;
            compact(needed + needed / 8 <= data.length ? data.length : needed + Math.min(needed, BYTES_MAX) / 2);
        }
        if (count == starts.length) resizeSlots(Math.min(2 * count + 4, ROWS_MAX + 1));
        System.arraycopy(leads, index, leads, index + 1, count - index);
        System.arraycopy(starts, index, starts, index + 1, count - index);
        leads[index] = lead;
        starts[index] = end;
        count++;
        end += size;
        liveBytes += size;
    }

    /// Removes the rows with `from <= index < to`.
    void remove(int from, int to) {
        if (from == to) return;
        dropSlots(from, to);
        if (liveBytes >= data.length / 4) return;
        compact(liveBytes);
        resizeSlots(count);
    }

    private void dropSlots(int from, int to) {
        for (int index = from; index < to; index++) liveBytes -= sizeAt(data, starts[index]);
        System.arraycopy(leads, to, leads, from, count - to);
        System.arraycopy(starts, to, starts, from, count - to);
        count -= to - from;
    }

    private void resizeSlots(int capacity) {
        leads = Arrays.copyOf(leads, capacity);
        starts = Arrays.copyOf(starts, capacity);
    }

    /// Leaves out the bytes of removed rows.
    private void compact(int capacity) {
        byte[] former = capacity == data.length ? data.clone() : data;
        if (capacity != data.length) data = new byte[capacity];
        end = 0;
        for (int index = 0; index < count; index++) {
            int size = sizeAt(former, starts[index]);
            System.arraycopy(former, starts[index], data, end, size);
            starts[index] = end;
            end += size;
        }
    }

    /// Rows that arrive in order leave full leaves behind.
    @Override
    public PackedRows.Half split() {
        int half = wasAppended ? count - 1 : count / 2;
        // The shortest key above the last row of this half keeps the branches small.
        int common = Arrays.mismatch(data, keyFrom(half - 1), keyTo(half - 1), data, keyFrom(half), keyTo(half));
        byte[] low = Arrays.copyOfRange(data, keyFrom(half), keyFrom(half) + common + 1);
        var upper = new PackedLeaf(count, Math.min(wasAppended ? liveBytes + liveBytes / 16 : liveBytes, BYTES_MAX));
        for (int index = half; index < count; index++) {
            int size = sizeAt(data, starts[index]);
            upper.addSlot(index - half, leads[index], size);
            System.arraycopy(data, starts[index], upper.data, upper.starts[index - half], size);
        }
        remove(half, count);
        return new PackedRows.Half(low, upper);
    }
}
