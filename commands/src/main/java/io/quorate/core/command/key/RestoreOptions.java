package io.quorate.core.command.key;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.expiry.Deadlines;
import io.quorate.core.store.GivenUse;
import io.quorate.core.store.Head;
import java.util.Optional;

/// The options of `RESTORE key ttl payload ...`, in any order.
///
/// @param replaces whether to overwrite an existing key
/// @param isAbsolute whether the time to live is a deadline instead
/// @param use from `IDLETIME` or `FREQ`
record RestoreOptions(boolean replaces, boolean isAbsolute, Optional<GivenUse> use) {
    private static final int FREQUENCY_MAX = 255;

    /// @throws Refusal if an option is unknown, or a number is out of range
    static RestoreOptions of(Execution execution) {
        boolean replaces = false;
        boolean isAbsolute = false;
        boolean hasIdleTime = false;
        boolean hasFrequency = false;
        long amount = 0;
        for (int place = 4; place < execution.count(); place++) {
            boolean hasNumber = place + 1 < execution.count();
            if (execution.says(place, "REPLACE")) {
                replaces = true;
            } else if (execution.says(place, "ABSTTL")) {
                isAbsolute = true;
            } else if (execution.says(place, "IDLETIME") && hasNumber && !hasFrequency) {
                amount = execution.integer(++place);
                if (amount < 0) throw new Refusal("ERR Invalid IDLETIME value, must be >= 0");
                hasIdleTime = true;
            } else if (execution.says(place, "FREQ") && hasNumber && !hasIdleTime) {
                amount = execution.integer(++place);
                if (amount < 0 || amount > FREQUENCY_MAX) {
                    throw new Refusal("ERR Invalid FREQ value, must be >= 0 and <= " + FREQUENCY_MAX);
                }
                hasFrequency = true;
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        Optional<GivenUse> use = hasIdleTime || hasFrequency
                ? Optional.of(GivenUse.of(execution.key(1), hasFrequency, amount))
                : Optional.empty();
        return new RestoreOptions(replaces, isAbsolute, use);
    }

    /// The deadline of the key.
    ///
    /// @return milliseconds since 1970, or [Head#NO_DEADLINE]
    /// @throws Refusal if the time to live is not a number, or negative
    long deadlineMillis(Execution execution) {
        long millis = execution.integer(2);
        if (millis < 0) throw new Refusal("ERR Invalid TTL value, must be >= 0");
        if (millis == 0) return Head.NO_DEADLINE;
        return Deadlines.any(
                execution, 2, isAbsolute ? Deadlines.Form.MILLIS : Deadlines.Form.MILLIS_FROM_NOW, "restore");
    }
}
