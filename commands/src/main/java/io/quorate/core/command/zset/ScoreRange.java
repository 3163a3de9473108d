package io.quorate.core.command.zset;

import io.quorate.core.collection.Bound;
import io.quorate.core.collection.Ranked;
import io.quorate.core.collection.Scored;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.number.Scores;
import java.util.Arrays;
import java.util.List;

/// A range of a sorted set. Clients ask for it by rank, score or name; all three are converted to ranks.
///
/// @param from the first rank
/// @param to the end, exclusive; the range is empty if `to` is not above `from`
record ScoreRange(long from, long to) {
    /// The kind of a range's bounds.
    enum By {
        RANK,
        SCORE,
        NAME
    }

    /// Bounds that are parsed but not yet looked up in a sorted set, so that an invalid one is refused before any data
    /// is read.
    interface Unresolved {
        ScoreRange in(Ranked ranking);
    }

    /// Bounds by score.
    record Between(Bound first, Bound last) implements Unresolved {
        @Override
        public ScoreRange in(Ranked ranking) {
            return new ScoreRange(ranking.countBelow(first), ranking.countBelow(last));
        }
    }

    /// Number of members in the range.
    long count() {
        return Math.max(0, to - from);
    }

    /// The part of the range that `LIMIT offset count` selects.
    ///
    /// @param isReversed whether `offset` counts from the end
    /// @param count negative for all
    ScoreRange limited(long offset, long count, boolean isReversed) {
        if (offset < 0 || offset >= count()) return new ScoreRange(0, 0);
        long wanted = count < 0 ? count() - offset : Math.min(count, count() - offset);
        if (isReversed) return new ScoreRange(to - offset - wanted, to - offset);
        return new ScoreRange(from + offset, from + offset + wanted);
    }

    /// @param isReversed whether ranks count from the last member
    static Unresolved byRank(Execution execution, int startPlace, int stopPlace, boolean isReversed) {
        long start = execution.integer(startPlace);
        long stop = execution.integer(stopPlace);
        return ranking -> {
            long count = ranking.count();
            long first = Math.max(0, start < 0 ? start + count : start);
            long last = Math.min(count - 1, stop < 0 ? stop + count : stop);
            if (first > last) return new ScoreRange(0, 0);
            return isReversed ? new ScoreRange(count - 1 - last, count - first) : new ScoreRange(first, last + 1);
        };
    }

    static Unresolved byScore(Execution execution, int minPlace, int maxPlace) {
        byte[] min = execution.argument(minPlace);
        byte[] max = execution.argument(maxPlace);
        double low = scoreBound(min);
        double high = scoreBound(max);
        Bound first = isOpen(min) ? Bound.after(low) : Bound.before(low);
        Bound last = isOpen(max) ? Bound.before(high) : Bound.after(high);
        return new Between(first, last);
    }

    private static boolean isOpen(byte[] bound) {
        return bound.length > 0 && bound[0] == '(';
    }

    private static double scoreBound(byte[] bound) {
        Double score = Scores.parseLoosely(isOpen(bound) ? Arrays.copyOfRange(bound, 1, bound.length) : bound);
        if (score == null) throw new Refusal("ERR min or max is not a float");
        return score;
    }

    /// Bounds by name, which are meaningful only if the order by score is that by name. Usually all scores are equal.
    static Unresolved byName(Execution execution, int minPlace, int maxPlace) {
        byte[] min = nameBound(execution.argument(minPlace));
        byte[] max = nameBound(execution.argument(maxPlace));
        return ranking -> new ScoreRange(rankOf(min, true, ranking), rankOf(max, false, ranking));
    }

    private static byte[] nameBound(byte[] bound) {
        boolean isEnd = bound.length == 1 && (bound[0] == '-' || bound[0] == '+');
        boolean isName = bound.length > 0 && (bound[0] == '[' || bound[0] == '(');
        if (!isEnd && !isName) throw new Refusal("ERR min or max not valid string range item");
        return bound;
    }

    private static long rankOf(byte[] bound, boolean isLower, Ranked ranking) {
        long count = ranking.count();
        if (bound[0] == '-' || count == 0) return 0;
        if (bound[0] == '+') return count;
        byte[] name = Arrays.copyOfRange(bound, 1, bound.length);
        boolean isBehind = isLower == (bound[0] == '(');
        double score = at(0, ranking).score();
        List<Scored> higher = ranking.first(Bound.after(score), Bound.after(Double.POSITIVE_INFINITY), 1);
        if (!higher.isEmpty()) return rankOf(name, isBehind, count, ranking);
        var member = new Scored(name, score);
        return ranking.countBelow(isBehind ? Bound.after(member) : Bound.before(member));
    }

    /// Searches by halves, as the index is of no use where scores differ.
    private static long rankOf(byte[] name, boolean isBehind, long count, Ranked ranking) {
        long from = 0;
        long to = count;
        while (from < to) {
            long middle = (from + to) / 2;
            int order = Arrays.compareUnsigned(at(middle, ranking).member(), name);
            if (order < 0 || order == 0 && isBehind) from = middle + 1;
            else to = middle;
        }
        return from;
    }

    private static Scored at(long rank, Ranked ranking) {
        return ranking.range(rank, rank + 1).getFirst();
    }

    /// Bounds of any kind, the lower one first. A reversed command gives the upper one first, except for ranks.
    static Unresolved of(Execution execution, By by, int place, boolean isReversed) {
        int min = isReversed ? place + 1 : place;
        int max = isReversed ? place : place + 1;
        return switch (by) {
            case RANK -> byRank(execution, place, place + 1, isReversed);
            case SCORE -> byScore(execution, min, max);
            case NAME -> byName(execution, min, max);
        };
    }
}
