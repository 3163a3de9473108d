package io.quorate.storage;

import io.quorate.core.store.ChangedRow;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;

/// Sorts rows by the bytes of their keys, four at a time, as numbers.
///
/// The keys of a collection have a long common beginning. A sort that compares whole keys reads it again for each
/// comparison, from wherever the keys lie in memory.
final class KeyOrder {
    /// Bits of a number that are the index of its key. Above them: 3 bits for how many of the four bytes the key has,
    /// and the bytes.
    private static final int INDEX_BITS = 28;

    private static final int LENGTH_BITS = 3;
    private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;
    /// In place of the number of a key that a later one replaces.
    private static final long REPLACED = -1;

    /// Places in the order that are not sorted yet, and whose keys are equal in front of an offset.
    private record Tie(int from, int to, int offset) {}

    private final List<ChangedRow> rows;
    private final long[] order;
    private final ArrayDeque<Tie> ties = new ArrayDeque<>();

    private KeyOrder(List<ChangedRow> rows) {
        if (rows.size() > INDEX_MASK) throw new IllegalArgumentException(rows.size() + " rows");
        this.rows = rows;
        order = new long[rows.size()];
        for (int i = 0; i < order.length; i++) order[i] = i;
    }

    /// The indexes of the rows in the unsigned order of their keys. Of equal keys only the last one is there.
    static int[] lastOfEach(List<ChangedRow> rows) {
        var sorting = new KeyOrder(rows);
        if (rows.size() > 1) sorting.ties.push(new Tie(0, rows.size(), 0));
        while (!sorting.ties.isEmpty()) sorting.sort(sorting.ties.pop());
        int[] indexes = new int[rows.size()];
        int count = 0;
        for (long each : sorting.order) if (each != REPLACED) indexes[count++] = indexOf(each);
        return Arrays.copyOf(indexes, count);
    }

    /// Sorts by the first four bytes in which the keys differ. Equal keys stay in the order of their indexes.
    private void sort(Tie tie) {
        int offset = firstDifference(tie);
        if (offset == Integer.MAX_VALUE) {
            Arrays.fill(order, tie.from, tie.to - 1, REPLACED);
            return;
        }
        for (int i = tie.from; i < tie.to; i++) {
            int index = indexOf(order[i]);
            order[i] = digit(rows.get(index), offset) << INDEX_BITS | index;
        }
        Arrays.sort(order, tie.from, tie.to);
        for (int from = tie.from, to; from < tie.to; from = to) {
            long digit = order[from] >>> INDEX_BITS;
            to = from + 1;
            while (to < tie.to && order[to] >>> INDEX_BITS == digit) to++;
            if (to - from > 1) ties.push(new Tie(from, to, offset + (int) (digit & (1 << LENGTH_BITS) - 1)));
        }
    }

    /// The first offset at which keys differ; [Integer#MAX_VALUE] if all are equal.
    private int firstDifference(Tie tie) {
        ChangedRow first = rows.get(indexOf(order[tie.from]));
        int difference = Integer.MAX_VALUE;
        for (int i = tie.from + 1; i < tie.to && difference > tie.offset; i++) {
            int at = mismatch(first, rows.get(indexOf(order[i])), tie.offset);
            if (at >= 0) difference = Math.min(difference, tie.offset + at);
        }
        return difference;
    }

    private static int mismatch(ChangedRow one, ChangedRow other, int offset) {
        return Arrays.mismatch(
                one.keyBytes(),
                one.keyFrom() + offset,
                one.keyFrom() + one.keyLength(),
                other.keyBytes(),
                other.keyFrom() + offset,
                other.keyFrom() + other.keyLength());
    }

    /// Four bytes from an offset on, padded with zeros, and behind them the number of those that the key has.
    private static long digit(ChangedRow row, int offset) {
        int length = Math.min(row.keyLength() - offset, Integer.BYTES);
        byte[] key = row.keyBytes();
        int from = row.keyFrom() + offset;
        long bytes = 0;
        for (int i = 0; i < length; i++) bytes |= (key[from + i] & 0xffL) << Byte.SIZE * (Integer.BYTES - 1 - i);
        return bytes << LENGTH_BITS | length;
    }

    private static int indexOf(long number) {
        return (int) number & INDEX_MASK;
    }
}
