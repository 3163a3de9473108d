package io.quorate.core.collection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;

/// Sorts a long list roughly, by a number for each element. Numbers in an array sort many times as fast as objects do.
final class Presort {

    private static final int COUNT_MIN = 64;

    private Presort() {}

    /// Elements whose numbers are close may stay out of order, and so may those of a short list.
    ///
    /// @param number compared unsigned
    static <T> void by(ToLongFunction<T> number, List<T> all) {
        if (all.size() < COUNT_MIN) return;
        long[] keys = new long[all.size()];
        long lowest = Long.MAX_VALUE;
        long highest = Long.MIN_VALUE;
        for (int i = 0; i < keys.length; i++) {
            keys[i] = number.applyAsLong(all.get(i)) + Long.MIN_VALUE;
            lowest = Math.min(lowest, keys[i]);
            highest = Math.max(highest, keys[i]);
        }
        int indexBits = Integer.SIZE - Integer.numberOfLeadingZeros(keys.length);
        int droppedBits = Math.max(0, indexBits + 1 - Long.numberOfLeadingZeros(highest - lowest));
        for (int i = 0; i < keys.length; i++) keys[i] = keys[i] - lowest >>> droppedBits << indexBits | i;
        Arrays.sort(keys);
        List<T> before = new ArrayList<>(all);
        for (int i = 0; i < keys.length; i++) all.set(i, before.get((int) (keys[i] & (1L << indexBits) - 1)));
    }
}
