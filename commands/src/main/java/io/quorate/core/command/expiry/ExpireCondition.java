package io.quorate.core.command.expiry;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.store.Head;

/// The condition under which `EXPIRE`, `HEXPIRE` and their variants change a deadline: `NX` if there is none, `XX` if
/// there is one, `GT` if the new one is later, `LT` if the new one is earlier. A key or a field without a deadline
/// counts as expiring at the end of time.
///
/// @param hasNone `NX`
/// @param hasOne `XX`
/// @param isLater `GT`
/// @param isEarlier `LT`
public record ExpireCondition(boolean hasNone, boolean hasOne, boolean isLater, boolean isEarlier) {

    /// Parses the options from an index on.
    ///
    /// @throws Refusal if an option is unknown or two exclude each other
    static ExpireCondition of(Execution execution, int from) {
        boolean hasNone = false;
        boolean hasOne = false;
        boolean isLater = false;
        boolean isEarlier = false;
        for (int place = from; place < execution.count(); place++) {
            if (execution.says(place, "NX")) hasNone = true;
            else if (execution.says(place, "XX")) hasOne = true;
            else if (execution.says(place, "GT")) isLater = true;
            else if (execution.says(place, "LT")) isEarlier = true;
            else throw new Refusal("ERR Unsupported option " + Errors.quoted(execution.argument(place)));
        }
        if (hasNone && (hasOne || isLater || isEarlier)) {
            throw new Refusal("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (isLater && isEarlier) {
            throw new Refusal("ERR GT and LT options at the same time are not compatible");
        }
        return new ExpireCondition(hasNone, hasOne, isLater, isEarlier);
    }

    /// Parses at most one option, as `HEXPIRE` has it.
    public static ExpireCondition one(Execution execution, int place) {
        return new ExpireCondition(
                execution.says(place, "NX"),
                execution.says(place, "XX"),
                execution.says(place, "GT"),
                execution.says(place, "LT"));
    }

    /// True if there is no condition.
    public boolean isNone() {
        return !(hasNone || hasOne || isLater || isEarlier);
    }

    /// True if a deadline may be replaced.
    ///
    /// @param formerMillis the deadline so far, or [Head#NO_DEADLINE], which is later than all others
    public boolean admits(long formerMillis, long deadlineMillis) {
        boolean expires = formerMillis != Head.NO_DEADLINE;
        if (hasNone && expires || hasOne && !expires) return false;
        if (isLater && deadlineMillis <= formerMillis) return false;
        return !isEarlier || deadlineMillis < formerMillis;
    }
}
