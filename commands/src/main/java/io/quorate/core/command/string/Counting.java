package io.quorate.core.command.string;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.number.ExtendedFloat;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Increments and decrements of strings that hold numbers.
public final class Counting {
    private Counting() {}

    public static List<Command> commands() {
        return List.of(
                byOne("incr")
                        .summary("Increments a number by 1; a key that does not exist counts as 0.")
                        .does(run -> add(run, 1)),
                byOne("decr")
                        .summary("Decrements a number by 1; a key that does not exist counts as 0.")
                        .does(run -> add(run, -1)),
                byAmount("incrby")
                        .summary("Increments a number; a key that does not exist counts as 0.")
                        .syntax("key increment")
                        .does(run -> add(run, run.integer(2))),
                byAmount("decrby")
                        .summary("Decrements a number; a key that does not exist counts as 0.")
                        .syntax("key decrement")
                        .does(Counting::decrby),
                byAmount("incrbyfloat")
                        .since("2.6.0")
                        .summary("Increments an 80-bit floating point number; a key that does not exist counts as 0.")
                        .syntax("key increment")
                        .announces(Events.ifWritten(KeyEvents.Type.STRING, "incrbyfloat"))
                        .does(Counting::incrbyfloat));
    }

    private static Command.Declaration named(String name) {
        return Strings.named(name)
                .flags(WRITE, DENYOOM, FAST)
                .keys(KeyRange.one(1, RW, ACCESS, UPDATE))
                .announces(Events.ifWritten(KeyEvents.Type.STRING, "incrby"))
                .leaderless(Way.INCREMENT);
    }

    private static Command.Declaration byOne(String name) {
        return named(name).arity(2).syntax("key").examples("%counter");
    }

    private static Command.Declaration byAmount(String name) {
        return named(name).arity(3).examples("%counter %count");
    }

    private static Reply decrby(Execution execution) {
        long decrement = execution.integer(2);
        if (decrement == Long.MIN_VALUE) throw new Refusal("ERR decrement would overflow");
        return add(execution, -decrement);
    }

    private static Reply add(Execution execution, long increment) {
        Key key = execution.key(1);
        Head head = execution.string(key);
        long former = head == null ? 0 : Numbers.integer(head.row(), head.valueOffset(), head.row().length);
        long value = Numbers.sum(former, increment);
        put(execution, key, head, Numbers.bytes(value));
        return Reply.integer(value);
    }

    private static Reply incrbyfloat(Execution execution) {
        Key key = execution.key(1);
        Head head = execution.string(key);
        ExtendedFloat former = head == null ? ExtendedFloat.ZERO : ExtendedFloat.parse(head.value());
        ExtendedFloat sum = former.plus(ExtendedFloat.parse(execution.argument(2)));
        if (!sum.isFinite()) throw new Refusal("ERR increment would produce NaN or Infinity");
        byte[] value = sum.toBytes();
        put(execution, key, head, value);
        return Reply.bulk(value);
    }

    private static void put(Execution execution, Key key, @Nullable Head former, byte[] value) {
        long deadlineMillis = former == null ? Head.NO_DEADLINE : former.deadlineMillis();
        execution.transaction().put(key, Head.string(value, deadlineMillis));
    }
}
