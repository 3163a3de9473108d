package io.quorate.core.command.zset;

import io.quorate.core.collection.Ranking;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.number.Scores;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A `ZADD` with its options.
public final class ScoreUpdate {
    static final String NOT_A_NUMBER = "ERR resulting score is not a number (NaN)";

    private final Execution execution;
    private boolean isForNew;
    private boolean isForExisting;
    private boolean isForGreater;
    private boolean isForLess;
    private boolean countsChanged;
    private boolean isIncrement;
    /// Index of the first score; scores and members alternate.
    private int from = 2;

    private long newCount;
    private long changedCount;
    /// The last score that was set; null if none was.
    private @Nullable Double result;

    /// Parses the options.
    ///
    /// @throws Refusal if they exclude each other
    public ScoreUpdate(Execution execution) {
        this.execution = execution;
        while (from < execution.count() && takeOption()) from++;
        int left = execution.count() - from;
        if (left == 0 || left % 2 != 0) throw new Refusal(Errors.SYNTAX);
        if (isForNew && isForExisting) {
            throw new Refusal("ERR XX and NX options at the same time are not compatible");
        }
        if (isForGreater && isForNew || isForLess && isForNew || isForGreater && isForLess) {
            throw new Refusal("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (isIncrement && left > 2) throw new Refusal("ERR INCR option supports a single increment-element pair");
    }

    private boolean takeOption() {
        if (execution.says(from, "NX")) isForNew = true;
        else if (execution.says(from, "XX")) isForExisting = true;
        else if (execution.says(from, "GT")) isForGreater = true;
        else if (execution.says(from, "LT")) isForLess = true;
        else if (execution.says(from, "CH")) countsChanged = true;
        else if (execution.says(from, "INCR")) isIncrement = true;
        else return false;
        return true;
    }

    public Reply carryOut() {
        List<Double> scores = new ArrayList<>();
        List<byte[]> members = new ArrayList<>();
        for (int place = from; place < execution.count(); place += 2) {
            scores.add(Scores.of(execution, place));
            members.add(execution.argument(place + 1));
        }
        Ranking ranking = SortedSets.toWrite(execution, execution.key(1));
        ranking.putAll(members, (place, former) -> scoreFor(former, scores.get(place)));
        ranking.save();
        if (isIncrement) return result == null ? Reply.NULL : new Reply.Real(result);
        return Reply.integer(countsChanged ? newCount + changedCount : newCount);
    }

    /// The new score of a member. Counts the change.
    ///
    /// @param former old score; null if the member is new
    /// @return null if the member stays as it is
    private @Nullable Double scoreFor(@Nullable Double former, double given) {
        Double score = chosen(former, given);
        if (score == null) return null;
        result = score;
        if (former == null) newCount++;
        else if (former.doubleValue() != score) changedCount++;
        return score;
    }

    private @Nullable Double chosen(@Nullable Double former, double given) {
        if (former == null) return isForExisting ? null : given;
        if (isForNew) return null;
        double score = isIncrement ? former + given : given;
        if (Double.isNaN(score)) throw new Refusal(NOT_A_NUMBER);
        boolean isAdmitted = !(isForGreater && score <= former) && !(isForLess && score >= former);
        return isAdmitted ? score : null;
    }
}
