package io.quorate.core.log;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Upper bound on the age of the state above a replica.
///
/// A **mark** says that at some moment the leader, the only one at that time, had no entry above an offset. A state
/// that has applied all entries up to there contains every write that was acknowledged before that moment. The moment
/// is when this process asked for the mark, by its own monotonic clock; no other clock is involved.
public final class Freshness {
    private record Mark(long end, long asOfNanos) {}

    /// The newest mark that the state has reached.
    private @Nullable Mark reached;
    /// The oldest mark that the state has not reached. Kept besides the newest, so that a replica far behind
    /// reaches one at some time.
    private @Nullable Mark next;

    private @Nullable Mark newest;

    /// Adds a mark.
    ///
    /// @param end end of the leader's log at that moment or later
    /// @param asOfNanos the moment, by this process's monotonic clock
    /// @param applied last entry that the state contains
    public void marked(long end, long asOfNanos, long applied) {
        var mark = new Mark(end, asOfNanos);
        if (next == null) next = mark;
        newest = mark;
        applied(applied);
    }

    /// Learns that the state contains all entries up to an offset.
    public void applied(long offset) {
        if (newest != null && newest.end() <= offset) {
            reached = newest;
            next = null;
            newest = null;
        } else if (next != null && next.end() <= offset) {
            reached = next;
            next = newest;
        }
    }

    /// Forgets all marks, because the state was replaced.
    public void forget() {
        reached = null;
        next = null;
        newest = null;
    }

    /// True if any mark was reached, so that the age of the state is bounded.
    public boolean isKnown() {
        return reached != null;
    }

    /// True if the state contains every write that was acknowledged before a moment.
    public boolean isReached(long momentNanos) {
        Mark mark = reached;
        return mark != null && mark.asOfNanos() - momentNanos >= 0;
    }

    /// The newest moment for which [#isReached] holds; empty if there is none.
    public OptionalLong reachedNanos() {
        Mark mark = reached;
        return mark == null ? OptionalLong.empty() : OptionalLong.of(mark.asOfNanos());
    }

    /// The greatest possible age of the state; empty if it is unknown.
    public OptionalLong ageNanos(long nowNanos) {
        Mark mark = reached;
        return mark == null ? OptionalLong.empty() : OptionalLong.of(nowNanos - mark.asOfNanos());
    }
}
