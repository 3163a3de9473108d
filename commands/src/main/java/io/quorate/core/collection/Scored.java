package io.quorate.core.collection;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/// A member of a sorted set with its score. Members are ordered by score, then by bytes.
public record Scored(byte[] member, double score) implements Comparable<Scored> {
    /// Bytes of a score in [#order()].
    static final int SCORE_BYTES = Long.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    @Override
    public int compareTo(Scored other) {
        if (score != other.score) return score < other.score ? -1 : 1; // no score is NaN
        return Arrays.compareUnsigned(member, other.member);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Scored that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
        return 31 * Double.hashCode(score) + Arrays.hashCode(member);
    }

    /// Sorts members.
    public static void sort(List<Scored> all) {
        Presort.by(each -> orderOf(each.score), all);
        all.sort(null);
    }

    /// Bytes that compare as members do: `| score u64 | member |`.
    byte[] order() {
        return ElementRows.join(scoreOrder(score), member);
    }

    /// Eight bytes that compare, unsigned, as scores do.
    static byte[] scoreOrder(double score) {
        return bytes(orderOf(score));
    }

    /// A number that compares, unsigned, as scores do.
    static long orderOf(double score) {
        long bits = Double.doubleToLongBits(score + 0.0); // a bound may be -0
        return bits < 0 ? ~bits : bits ^ Long.MIN_VALUE;
    }

    /// The bytes right behind all members of a score.
    static byte[] behindScore(double score) {
        return bytes(orderOf(score) + 1);
    }

    /// The score in the first eight bytes of an [#order()].
    static double scoreOf(byte[] order, int from) {
        long bits = number(order, from);
        return Double.longBitsToDouble(bits < 0 ? bits ^ Long.MIN_VALUE : ~bits);
    }

    static byte[] bytes(long value) {
        byte[] bytes = new byte[Long.BYTES];
        LONG.set(bytes, 0, value);
        return bytes;
    }

    static long number(byte[] bytes, int from) {
        return (long) LONG.get(bytes, from);
    }
}
