package io.quorate.storage;

import java.util.ArrayDeque;
import java.util.Arrays;

/// Sorts keys by their bytes, four at a time, as numbers.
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

    private final byte[][] keys;
    private final long[] order;
    private final ArrayDeque<Tie> ties = new ArrayDeque<>();

    private KeyOrder(byte[][] keys) {
        if (keys.length > INDEX_MASK) throw new IllegalArgumentException(keys.length + " keys");
        this.keys = keys;
        order = new long[keys.length];
        for (int i = 0; i < order.length; i++) order[i] = i;
    }

    /// The indexes of the keys in the unsigned order of their bytes. Of equal keys only the last one is there.
    static int[] lastOfEach(byte[][] keys) {
        var sorting = new KeyOrder(keys);
        if (keys.length > 1) sorting.ties.push(new Tie(0, keys.length, 0));
        while (!sorting.ties.isEmpty()) sorting.sort(sorting.ties.pop());
        int[] indexes = new int[keys.length];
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
            order[i] = digit(keys[index], offset) << INDEX_BITS | index;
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
        byte[] first = keys[indexOf(order[tie.from])];
        int difference = Integer.MAX_VALUE;
        for (int i = tie.from + 1; i < tie.to && difference > tie.offset; i++) {
            byte[] other = keys[indexOf(order[i])];
            int at = Arrays.mismatch(first, tie.offset, first.length, other, tie.offset, other.length);
            if (at >= 0) difference = Math.min(difference, tie.offset + at);
        }
        return difference;
    }

    /// Four bytes from an offset on, padded with zeros, and behind them the number of those that the key has.
    private static long digit(byte[] key, int offset) {
        int length = Math.min(key.length - offset, Integer.BYTES);
        long bytes = 0;
        for (int i = 0; i < length; i++) bytes |= (key[offset + i] & 0xffL) << Byte.SIZE * (Integer.BYTES - 1 - i);
        return bytes << LENGTH_BITS | length;
    }

    private static int indexOf(long number) {
        return (int) number & INDEX_MASK;
    }
}
