package io.quorate.core.command.element;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import java.util.ArrayList;
import java.util.List;

/// Random picks of elements, shared by `SRANDMEMBER`, `HRANDFIELD` and `ZRANDMEMBER`.
public final class RandomPicks {
    /// Most elements that are picked one by one with repetition: more than any reply should have.
    private static final long REPEATED_MAX = 10_000_000;

    /// If less than one in this many elements is wanted, elements are picked one by one until enough of them are
    /// distinct.
    public static final int FEW_OF_ALL = 3;

    private RandomPicks() {}

    /// Distinct random indices, in no meaningful order (Floyd's method, in Bentley 1987).
    ///
    /// @param count number of indices, at most `size`
    public static List<Integer> distinct(Execution execution, long count, int size) {
        boolean[] isPicked = new boolean[size];
        List<Integer> picked = new ArrayList<>();
        for (int last = size - (int) count; last < size; last++) {
            int index = below(execution, last + 1);
            if (isPicked[index]) index = last;
            isPicked[index] = true;
            picked.add(index);
        }
        return picked;
    }

    /// A random number.
    ///
    /// @return 0 to `bound` - 1
    static int below(Execution execution, int bound) {
        return (int) Long.remainderUnsigned(execution.random(), bound);
    }

    /// Number of elements for a negative count, which allows repetition.
    public static int repeated(long count) {
        if (count < -REPEATED_MAX) throw new Refusal("ERR value is out of range");
        return (int) -count;
    }
}
