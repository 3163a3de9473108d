package io.quorate.core.merge;

import io.quorate.core.time.HybridTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A live value of one writer.
///
/// @param time time of its stamp
/// @param value never changed
/// @param deadlineMillis milliseconds since 1970; 0 for none
record Register(long time, byte[] value, long deadlineMillis) {
    static final Register[] NONE = {};

    /// The values of one writer that survive a merge: those that both sides have, and those that the other side has
    /// not seen yet.
    ///
    /// @param mine newest first
    /// @param seen time up to which my side has seen the writer's events
    /// @return one of the two arrays, if it is the result
    static Register[] merge(Register[] mine, long seen, Register[] others, long seenByOther) {
        if (mine.length == 0 && others.length == 0) return mine;
        var merged = new Register[mine.length + others.length];
        int count = 0;
        int i = 0;
        int j = 0;
        while (i < mine.length || j < others.length) {
            if (j == others.length || i < mine.length && mine[i].time > others[j].time) {
                if (mine[i].time > seenByOther) merged[count++] = mine[i];
                i++;
            } else if (i == mine.length || others[j].time > mine[i].time) {
                if (others[j].time > seen) merged[count++] = others[j];
                j++;
            } else {
                merged[count++] = higher(mine[i++], others[j++]);
            }
        }
        if (Arrays.equals(merged, 0, count, mine, 0, mine.length)) return mine;
        boolean isOthers = Arrays.equals(merged, 0, count, others, 0, others.length);
        return isOthers ? others : Arrays.copyOf(merged, count);
    }

    /// Decides between two values with one stamp, which should not exist, so that replicas agree on one.
    private static Register higher(Register mine, Register other) {
        int order = Arrays.compareUnsigned(mine.value, other.value);
        if (order == 0) order = Long.compare(mine.deadlineMillis, other.deadlineMillis);
        return order >= 0 ? mine : other;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Register register
                && time == register.time
                && deadlineMillis == register.deadlineMillis
                && Arrays.equals(value, register.value);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(time);
    }

    @Override
    public String toString() {
        return value.length + " bytes of " + HybridTime.toString(time);
    }
}
