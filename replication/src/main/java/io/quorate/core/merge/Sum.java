package io.quorate.core.merge;

import java.math.BigDecimal;

/// The increments of one writer, as a running total and the part of it that was removed.
///
/// Only the writer changes the total, so the newest total includes all older ones, and two copies are never added up.
/// A removal covers the increments up to a time, with the total at that time: later increments survive it.
final class Sum {
    /// No increments, or none since the writer itself removed them: removed up to the writer's last event.
    static final Sum NONE = new Sum(BigDecimal.ZERO, Long.MAX_VALUE, BigDecimal.ZERO);

    /// Total of all increments since the sum began.
    final BigDecimal total;
    /// Increments stamped at or below this time are removed.
    final long removedUpTo;
    /// The total at that time.
    final BigDecimal removed;

    Sum(BigDecimal total, long removedUpTo, BigDecimal removed) {
        this.total = total;
        this.removedUpTo = removedUpTo;
        this.removed = removed;
    }

    /// The sum after a further increment.
    ///
    /// A sum without live increments begins again at 0. The increments before are then removed for good: a replica
    /// that still counts them, or removed them by itself, has a lower time of removal.
    ///
    /// @param seen time of the writer's last event
    /// @param at time of the increment
    Sum plus(BigDecimal amount, long seen, long at) {
        BigDecimal more = Decimal.of(amount);
        if (!isLive(seen)) return new Sum(more, at - 1, BigDecimal.ZERO);
        return new Sum(Decimal.of(total.add(more)), removedUpTo, removed);
    }

    /// The sum after another writer removed all increments.
    ///
    /// @param seen time of the writer's last event
    Sum removedAt(long seen) {
        return isLive(seen) ? new Sum(total, seen, total) : this;
    }

    /// True if there are increments that were not removed. Their sum may be 0.
    ///
    /// @param seen time of the writer's last event
    boolean isLive(long seen) {
        return removedUpTo < seen;
    }

    BigDecimal amount() {
        return total.subtract(removed);
    }

    /// The newest total, with the latest removal.
    ///
    /// @param seen time of the writer's last event that this side has seen
    /// @return one of the two sums, if it is the result
    Sum merge(long seen, Sum other, long seenByOther) {
        long mineRemovedUpTo = Math.min(removedUpTo, seen);
        long othersRemovedUpTo = Math.min(other.removedUpTo, seenByOther);
        if (seen == seenByOther) return mineRemovedUpTo >= othersRemovedUpTo ? this : other;
        if (seen > seenByOther) {
            return mineRemovedUpTo >= othersRemovedUpTo ? this : new Sum(total, othersRemovedUpTo, other.removed);
        }
        return othersRemovedUpTo >= mineRemovedUpTo ? other : new Sum(other.total, mineRemovedUpTo, removed);
    }

    boolean isEqualTo(Sum other) {
        return removedUpTo == other.removedUpTo
                && total.compareTo(other.total) == 0
                && removed.compareTo(other.removed) == 0;
    }

    @Override
    public String toString() {
        return total + " - " + removed;
    }
}
