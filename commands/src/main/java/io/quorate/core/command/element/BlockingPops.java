package io.quorate.core.command.element;

import static io.quorate.core.command.Command.Flag.BLOCKING;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.RW;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import java.util.EnumSet;

/// The parts that the blocking pops of lists and of sorted sets share.
public final class BlockingPops {
    private static final String BY_KEYS = "O(N) where N is the number of keys";

    private BlockingPops() {}

    /// Declares a pop of one element from the first of several keys.
    public static Command.Declaration popAny(Command.Declaration named) {
        return named.arity(-3)
                .flags(WRITE, BLOCKING)
                .keys(new KeyRange(1, -2, 1, EnumSet.of(RW, ACCESS, DELETE), ""))
                .complexity(BY_KEYS)
                .syntax("key [key ...] timeout");
    }

    /// Declares a pop of several elements, with counted keys.
    public static Command.Declaration popSome(Command.Declaration named) {
        return named.arity(-5)
                .flags(WRITE, BLOCKING, MOVABLEKEYS)
                .keys(KeyRange.counted(2, RW, ACCESS, DELETE))
                .since("7.0.0");
    }

    /// @param popped the reply of a command that names the number of its keys at 2
    public static Reply orWait(Execution execution, Reply popped, int type, long millis) {
        if (!popped.equals(Reply.NULL_ARRAY)) return popped;
        int end = CountedKeys.at(execution, 2, Errors.SYNTAX).end();
        return Blocking.reply(execution, Blocking.keys(execution, 3, end), type, millis, Reply.NULL_ARRAY);
    }
}
