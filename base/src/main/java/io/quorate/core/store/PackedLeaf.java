package io.quorate.core.store;

import java.util.Arrays;

/// Some rows of [PackedRows] in order, as bytes in one array: each key is followed by its value.
final class PackedLeaf implements PackedRows.Node {
    /// A larger leaf is split. A change moves half of its bytes on average.
    private static final int ROWS_MAX = 96;

    private static final int BYTES_MAX = 4_096;

    /// Memory of the leaf, of the headers of its arrays, and of its place in a branch.
    private static final int OVERHEAD_BYTES = 112;

    /// Numbers in [#marks] for each row: the start of the key, the start of the value, and the whole value's length.
    private static final int MARKS = 3;

    private byte[] data;

    /// The marks of all rows, and behind them the end of the last row.
    private int[] marks;

    private int count;

    PackedLeaf() {
        this(new byte[0], new int[1], 0);
    }

    private PackedLeaf(byte[] data, int[] marks, int count) {
        this.data = data;
        this.marks = marks;
        this.count = count;
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public long bytes() {
        return OVERHEAD_BYTES + data.length + (long) Integer.BYTES * marks.length;
    }

    @Override
    public boolean isOverfull() {
        return count > ROWS_MAX || count > 1 && start(count) > BYTES_MAX;
    }

    private int start(int index) {
        return marks[MARKS * index];
    }

    private int middle(int index) {
        return marks[MARKS * index + 1];
    }

    /// Length of a row's whole value, of which the leaf may have only a prefix.
    int length(int index) {
        return marks[MARKS * index + 2];
    }

    /// Prepares a row for [#show].
    void enter(RowReader.Row row) {
        row.in(data);
    }

    void show(int index, RowReader.Row row) {
        row.at(start(index), middle(index), start(index + 1));
    }

    /// Number of rows in front of a key.
    int rank(byte[] key) {
        int low = 0;
        for (int high = count; low < high; ) {
            int half = (low + high) >>> 1;
            if (compare(half, key) < 0) low = half + 1;
            else high = half;
        }
        return low;
    }

    private int compare(int index, byte[] key) {
        return Arrays.compareUnsigned(data, start(index), middle(index), key, 0, key.length);
    }

    /// Adds a row, or replaces its value.
    ///
    /// @return whether the row is new
    boolean put(byte[] key, byte[] value, int length) {
        int index = rank(key);
        boolean isNew = index == count || compare(index, key) != 0;
        int start = start(index);
        splice(index, isNew ? index : index + 1, 1, key.length + value.length);
        System.arraycopy(key, 0, data, start, key.length);
        System.arraycopy(value, 0, data, start + key.length, value.length);
        marks[MARKS * index] = start;
        marks[MARKS * index + 1] = start + key.length;
        marks[MARKS * index + 2] = length;
        return isNew;
    }

    /// Removes the rows with `from <= index < to`.
    void remove(int from, int to) {
        if (from == to) return;
        splice(from, to, 0, 0);
        if (start(count) < data.length / 2) trim();
    }

    /// Replaces the rows with `from <= index < to` by room for others.
    private void splice(int from, int to, int rowCount, int bytes) {
        int behind = start(to);
        int end = start(count);
        int shift = start(from) + bytes - behind;
        int next = from + rowCount;
        if (shift == 0 && next == to) return;
        int newCount = count - to + next;
        if (end + shift > data.length) data = Arrays.copyOf(data, roomy(end + shift));
        if (MARKS * newCount >= marks.length) marks = Arrays.copyOf(marks, MARKS * roomy(newCount) + 1);
        System.arraycopy(data, behind, data, behind + shift, end - behind);
        System.arraycopy(marks, MARKS * to, marks, MARKS * next, MARKS * (count - to) + 1);
        count = newCount;
        shift(next, shift);
    }

    private static int roomy(int size) {
        return size + Math.min(size, BYTES_MAX) / 4;
    }

    /// Moves the marks of the rows from an index on.
    private void shift(int from, int bytes) {
        for (int at = MARKS * from; at < MARKS * count; at += MARKS) {
            marks[at] += bytes;
            marks[at + 1] += bytes;
        }
        marks[MARKS * count] += bytes;
    }

    private void trim() {
        data = Arrays.copyOf(data, start(count));
        marks = Arrays.copyOf(marks, MARKS * count + 1);
    }

    @Override
    public PackedRows.Half split() {
        int half = count / 2;
        int start = start(half);
        // The shortest key above the last row of this half keeps the branches small.
        int common = Arrays.mismatch(data, start(half - 1), middle(half - 1), data, start, middle(half));
        byte[] low = Arrays.copyOfRange(data, start, start + common + 1);
        var upper = new PackedLeaf(
                Arrays.copyOfRange(data, start, start(count)),
                Arrays.copyOfRange(marks, MARKS * half, MARKS * count + 1),
                count - half);
        upper.shift(0, -start);
        count = half;
        trim();
        return new PackedRows.Half(low, upper);
    }
}
