package io.quorate.core.command.zset;

import io.quorate.core.collection.Bound;
import io.quorate.core.collection.Ranked;
import io.quorate.core.collection.Scored;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.zset.ScoreRange.By;
import java.util.List;

/// A range of a sorted set with its options, as a command asks for it.
public final class RangeRequest {
    private final Execution execution;
    /// Index of the key; the bounds follow.
    private final int place;
    private By by;
    private boolean isReversed;
    private boolean withScores;
    private boolean isLimited;
    private long offset;
    private long count = -1;

    private RangeRequest(Execution execution, int place, By by, boolean isReversed) {
        this.execution = execution;
        this.place = place;
        this.by = by;
        this.isReversed = isReversed;
    }

    /// Parses the options of a command that returns, counts or removes the members of a range.
    ///
    /// @param name of the command, such as `zrange` or `zcount`
    /// @throws Refusal if they are invalid
    public static RangeRequest named(String name, Execution execution) {
        return switch (name) {
            case "zrange" -> of(execution, 1, true);
            case "zrevrange" -> new RangeRequest(execution, 1, By.RANK, true).older();
            case "zremrangebyrank" -> new RangeRequest(execution, 1, By.RANK, false).older();
            case "zrangebyscore", "zcount", "zremrangebyscore" ->
                new RangeRequest(execution, 1, By.SCORE, false).older();
            case "zrevrangebyscore" -> new RangeRequest(execution, 1, By.SCORE, true).older();
            case "zrangebylex", "zlexcount", "zremrangebylex" -> new RangeRequest(execution, 1, By.NAME, false).older();
            case "zrevrangebylex" -> new RangeRequest(execution, 1, By.NAME, true).older();
            default -> throw new IllegalArgumentException(name);
        };
    }

    /// Parses the options of `ZRANGE`.
    ///
    /// @param mayHaveScores whether `WITHSCORES` is allowed
    static RangeRequest of(Execution execution, int place, boolean mayHaveScores) {
        var request = new RangeRequest(execution, place, By.RANK, false);
        for (int at = place + 3; at < execution.count(); at++) {
            if (execution.says(at, "BYSCORE")) request.by = By.SCORE;
            else if (execution.says(at, "BYLEX")) request.by = By.NAME;
            else if (execution.says(at, "REV")) request.isReversed = true;
            else at = request.takeShared(at, mayHaveScores);
        }
        return request.checked();
    }

    /// Parses the options of the older forms.
    private RangeRequest older() {
        for (int at = place + 3; at < execution.count(); at++) at = takeShared(at, true);
        return checked();
    }

    /// @return index of the last argument of the option
    private int takeShared(int at, boolean mayHaveScores) {
        if (mayHaveScores && execution.says(at, "WITHSCORES")) {
            withScores = true;
            return at;
        }
        if (!execution.says(at, "LIMIT") || at + 2 >= execution.count()) throw new Refusal(Errors.SYNTAX);
        isLimited = true;
        offset = execution.integer(at + 1);
        count = execution.integer(at + 2);
        return at + 2;
    }

    private RangeRequest checked() {
        if (isLimited && count != -1 && by == By.RANK) {
            throw new Refusal(
                    "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or" + " BYLEX");
        }
        if (withScores && by == By.NAME) {
            throw new Refusal("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        return this;
    }

    /// Parses the bounds.
    ///
    /// @throws Refusal if they are invalid
    public void checkBounds() {
        bounds();
    }

    private ScoreRange.Unresolved bounds() {
        return ScoreRange.of(execution, by, place + 1, isReversed);
    }

    // ---- The range of a sorted set ----

    Reply reply() {
        ScoreRange.Unresolved bounds = bounds();
        Ranked ranked = SortedSets.read(execution, place);
        if (bounds instanceof ScoreRange.Between(Bound first, Bound last)) {
            if (!isLimited) return reply(ranked.between(first, last));
            long wanted = wantedOfLimit();
            if (!isReversed && 0 < wanted && wanted <= Ranked.SOUGHT_MAX) {
                List<Scored> members = ranked.first(first, last, (int) wanted);
                return reply(members.subList((int) Math.min(offset, members.size()), members.size()));
            }
        }
        return reply(ranked, limited(bounds.in(ranked)));
    }

    ScoreRange range() {
        ScoreRange.Unresolved bounds = bounds();
        return limited(bounds.in(SortedSets.read(execution, place)));
    }

    /// The reply for a sorted set.
    public Reply reply(Ranked ranked) {
        return reply(ranked, limited(bounds().in(ranked)));
    }

    /// The members of the range, in order.
    public List<Scored> members(Ranked ranked) {
        ScoreRange range = limited(bounds().in(ranked));
        return ranked.range(range.from(), range.to());
    }

    /// Number of members between the bounds.
    public long count(Ranked ranked) {
        return bounds().in(ranked).count();
    }

    /// The members of a part of a sorted set that the reply for the whole may have. The reply for all candidates
    /// together is that for the whole.
    public List<Scored> candidates(Ranked part) {
        ScoreRange within = by == By.RANK ? new ScoreRange(0, part.count()) : bounds().in(part);
        long wanted = by == By.RANK ? wantedRanks() : wantedOfLimit();
        if (wanted == Long.MAX_VALUE || wanted >= within.count()) return part.range(within.from(), within.to());
        boolean isFromEnd = isReversed != (by == By.RANK && execution.integer(place + 1) < 0);
        return isFromEnd
                ? part.range(within.to() - wanted, within.to())
                : part.range(within.from(), within.from() + wanted);
    }

    /// Number of members at one end of the set within which a range of ranks lies.
    private long wantedRanks() {
        long start = execution.integer(place + 1);
        long stop = execution.integer(place + 2);
        if (start < 0 != stop < 0) return Long.MAX_VALUE;
        if (start < 0) return start == Long.MIN_VALUE ? Long.MAX_VALUE : -start;
        return stop == Long.MAX_VALUE ? stop : stop + 1;
    }

    private long wantedOfLimit() {
        if (!isLimited || count < 0) return Long.MAX_VALUE;
        if (offset < 0) return 0;
        return offset > Long.MAX_VALUE - count ? Long.MAX_VALUE : offset + count;
    }

    private ScoreRange limited(ScoreRange range) {
        return isLimited && by != By.RANK ? range.limited(offset, count, isReversed) : range;
    }

    private Reply reply(Ranked ranked, ScoreRange range) {
        return reply(ranked.range(range.from(), range.to()));
    }

    private Reply reply(List<Scored> members) {
        return SortedSets.reply(isReversed ? members.reversed() : members, withScores);
    }
}
