package io.quorate.core.collection;

import java.util.Arrays;
import java.util.List;

/// A place between the members of a sorted set.
///
/// @param order bytes that compare with those of [Scored#order()]
public record Bound(byte[] order) {
    private static final long LOWEST = Scored.orderOf(Double.NEGATIVE_INFINITY);
    private static final long HIGHEST = Scored.orderOf(Double.POSITIVE_INFINITY);

    /// In front of all members of a score.
    public static Bound before(double score) {
        return new Bound(Scored.scoreOrder(score));
    }

    /// Behind all members of a score.
    public static Bound after(double score) {
        return new Bound(Scored.behindScore(score));
    }

    /// In front of a member, which need not exist.
    public static Bound before(Scored scored) {
        return new Bound(scored.order());
    }

    /// Behind a member, which need not exist.
    public static Bound after(Scored scored) {
        return new Bound(ElementRows.behind(scored.order()));
    }

    /// True if no member can lie in front of this place.
    boolean isStart() {
        return order.length == Scored.SCORE_BYTES && Scored.number(order, 0) == LOWEST;
    }

    /// True if no member can lie behind this place.
    boolean isEnd() {
        return Long.compareUnsigned(Scored.number(order, 0), HIGHEST) > 0;
    }

    /// Number of members in front of this place.
    ///
    /// @param members in order
    int countBelow(List<Scored> members) {
        int low = 0;
        for (int high = members.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(members.get(middle).order(), order) < 0) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /// As above, for members in a head row.
    int countBelow(InlineElements members) {
        long score = Scored.number(order, 0);
        for (int rank = 0; rank < members.count(); rank++) {
            int sign = Long.compareUnsigned(Scored.orderOf(Double.longBitsToDouble(members.number(rank))), score);
            if (sign > 0 || sign == 0 && members.compareName(rank, order, Scored.SCORE_BYTES) >= 0) return rank;
        }
        return members.count();
    }
}
