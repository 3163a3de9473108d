package io.quorate.core.collection;

import java.util.Arrays;

/// The order in which Redis lists a small set of integers.
public final class IntegerOrder {
    /// Most members of such a set.
    public static final int COUNT_MAX = Traits.FEW_NUMBERS_MAX;

    private IntegerOrder() {}

    /// Compares two integers by value. They are written in decimal digits, without a leading zero or plus.
    public static int compare(byte[] one, byte[] other) {
        boolean isNegative = isNegative(one);
        if (isNegative != isNegative(other)) return isNegative ? -1 : 1;
        int bySize =
                one.length != other.length ? Integer.compare(one.length, other.length) : Arrays.compare(one, other);
        return isNegative ? -bySize : bySize;
    }

    private static boolean isNegative(byte[] number) {
        return number.length > 0 && number[0] == '-';
    }
}
