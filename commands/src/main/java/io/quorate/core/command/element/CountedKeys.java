package io.quorate.core.command.element;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;

/// Keys that follow an argument with their number.
///
/// @param execution the run that has the arguments
/// @param end index after the last key
public record CountedKeys(Execution execution, int end) {
    /// @param place index of the number
    /// @param tooMany the error if the number is larger than that of the remaining arguments
    public static CountedKeys at(Execution execution, int place, String tooMany) {
        long count = Numbers.atLeast(1, execution.argument(place), "ERR numkeys should be greater than 0");
        if (count > execution.count() - place - 1) throw new Refusal(tooMany);
        return new CountedKeys(execution, place + 1 + (int) count);
    }

    /// The value of `LIMIT` after the keys; 0, which means no limit, if it is absent.
    public long limit() {
        long limit = 0;
        for (int place = end; place < execution.count(); place += 2) {
            if (!execution.says(place, "LIMIT") || place + 1 == execution.count()) throw new Refusal(Errors.SYNTAX);
            limit = Numbers.atLeast(0, execution.argument(place + 1), "ERR LIMIT can't be negative");
        }
        return limit;
    }

    /// The value of `COUNT` at an index after the keys; 1 if it is absent.
    public long count(int place) {
        if (place == execution.count()) return 1;
        if (!execution.says(place, "COUNT") || place + 1 == execution.count()) throw new Refusal(Errors.SYNTAX);
        long count = Numbers.atLeast(1, execution.argument(place + 1), "ERR count should be greater than 0");
        if (place + 2 < execution.count()) throw new Refusal(Errors.SYNTAX);
        return count;
    }
}
