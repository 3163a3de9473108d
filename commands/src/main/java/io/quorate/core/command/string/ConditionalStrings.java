package io.quorate.core.command.string;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.Transaction;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/// `DIGEST`, and the writes of Redis 8 and Valkey 9 that depend on what keys hold: `DELEX DELIFEQ MSETEX`.
public final class ConditionalStrings {
    private ConditionalStrings() {}

    public static List<Command> commands() {
        return List.of(
                named("digest")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .complexity("O(N) where N is the length of the value")
                        .summary("Returns the XXH3 hash of a value, for `IFDEQ` and `IFDNE`.")
                        .syntax("key")
                        .examples("%string")
                        .needsLeader(Reason.NEWEST)
                        .does(ConditionalStrings::digest),
                named("delex")
                        .arity(-2)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                        .summary(
                                "Deletes a key if its value, or the digest of its value, equals or differs from a given one.")
                        .syntax("key [IFEQ value | IFNE value | IFDEQ digest | IFDNE digest]")
                        .examples("%counter IFEQ %number", "%counter IFNE %number")
                        .needsLeader(Reason.NEWEST)
                        .does(ConditionalStrings::deleteIf),
                named("delifeq")
                        .since("9.0.0")
                        .arity(3)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                        .summary("Deletes a key if it has a given value, as in Valkey.")
                        .syntax("key value")
                        .examples("%counter %number")
                        .needsLeader(Reason.NEWEST)
                        .does(run -> deleteIf(run, new ValueCondition(ValueCondition.Kind.IFEQ, run.argument(2)))),
                named("msetex")
                        .arity(-4)
                        .flags(WRITE, DENYOOM, MOVABLEKEYS)
                        .keys(new KeyRange(
                                2, 0, 2, EnumSet.of(OW, UPDATE), "", new KeyRange.Search.Counted(1), Optional.empty()))
                        .tips("request_policy:multi_shard", "response_policy:all_succeeded")
                        .complexity("O(N) where N is the number of keys to set")
                        .summary("Sets several keys to values with one expiry time: all of them, or none.")
                        .syntax("numkeys key value [key value ...] [NX | XX] [EX seconds | PX milliseconds | "
                                + "EXAT unix-time-seconds | PXAT unix-time-milliseconds | KEEPTTL]")
                        .examples(
                                "2 %string %value %string %value EX %seconds",
                                "2 %string %value %string %value XX KEEPTTL")
                        .announces(Events.NONE.with(Events.NewKeys.EACH_IN_TURN))
                        .needsLeader(Reason.SEVERAL)
                        .does(ConditionalStrings::setAll));
    }

    private static Command.Declaration named(String name) {
        return Strings.named(name).since("8.4.0");
    }

    private static Reply digest(Execution execution) {
        Head head = execution.readString(execution.key(1));
        return head == null ? Reply.NULL : Reply.bulk(ValueCondition.digestOf(head));
    }

    private static Reply deleteIf(Execution execution) {
        Key key = execution.key(1);
        if (execution.count() == 2) return execution.transaction().remove(key) ? Reply.ONE : Reply.ZERO;
        if (execution.count() != 4) throw new Refusal(Errors.wrongArity("delex"));
        Head head = execution.transaction().headPrefix(key);
        if (head == null) return Reply.ZERO;
        if (head.type() != Head.STRING)
            throw new Refusal("ERR Key should be of string type if conditions are specified");
        ValueCondition.Kind kind = ValueCondition.Kind.of(execution.argument(2));
        if (kind == null) throw new Refusal("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
        return deleteIf(execution, new ValueCondition(kind, execution.argument(3)));
    }

    private static Reply deleteIf(Execution execution, ValueCondition condition) {
        Key key = execution.key(1);
        return condition.holds(execution.string(key)) && execution.transaction().remove(key) ? Reply.ONE : Reply.ZERO;
    }

    private static Reply setAll(Execution execution) {
        byte[] count = execution.argument(1);
        long keyCount = Numbers.isInteger(count, 0, count.length) ? execution.integer(1) : 0;
        if (keyCount < 1 || keyCount > Integer.MAX_VALUE) throw new Refusal("ERR invalid numkeys value");
        if (2 * keyCount > execution.count() - 2) throw new Refusal("ERR wrong number of key-value pairs");
        int end = 2 + 2 * (int) keyCount;
        SetOptions options = SetOptions.ofMsetex(execution, end);
        options.deadlineMillis(execution, null, "msetex"); // the time is checked even if nothing is set

        Transaction transaction = execution.transaction();
        for (int place = 2; place < end; place += 2) {
            if (!options.admit(transaction.headPrefix(execution.key(place)))) return Reply.ZERO;
        }
        for (int place = 2; place < end; place += 2) {
            Key key = execution.key(place);
            long deadlineMillis = options.deadlineMillis(execution, transaction.headPrefix(key), "msetex");
            transaction.put(key, Head.string(execution.argument(place + 1), deadlineMillis));
            // Unlike SET, and as in Redis 8.8, the deadline is announced first.
            if (options.hasTime()) execution.announce(KeyEvents.Type.GENERIC, "expire", key);
            execution.announce(KeyEvents.Type.STRING, "set", key);
        }
        return Reply.ONE;
    }
}
