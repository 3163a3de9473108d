package io.quorate.core.command.hash;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Reply;
import io.quorate.core.command.expiry.Deadlines;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Reads and writes of fields that also change their deadlines, or delete them: `HGETEX HSETEX HGETDEL`.
public final class FieldAccess {
    private static final String TIMES =
            "EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds";

    private FieldAccess() {}

    public static List<Command> commands() {
        return List.of(
                named("hgetdel")
                        .arity(-5)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                        .summary("Returns the values of fields of a hash, and deletes the fields.")
                        .syntax("key FIELDS numfields field [field ...]")
                        .examples("%hash FIELDS 2 %member %member")
                        .does(FieldAccess::getAndDelete),
                named("hgetex")
                        .arity(-5)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, UPDATE).noting("RW and UPDATE because it changes the TTL"))
                        .summary("Returns the values of fields of a hash, and changes their expiry times.")
                        .syntax("key [" + TIMES + " | PERSIST] FIELDS numfields field [field ...]")
                        .examples("%hash EX %seconds FIELDS 1 %member", "%hash PERSIST FIELDS 1 %member")
                        .does(FieldAccess::getAndExpire),
                named("hsetex")
                        .arity(-6)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .summary(
                                "Sets fields of a hash and their expiry time: all of them, or none. `NX` and `XX` are about the key, as in Valkey.")
                        .syntax("key [NX | XX] [FNX | FXX] [" + TIMES
                                + " | KEEPTTL] FIELDS numfields field value [field value ...]")
                        .examples(
                                "%hash PX %millis FIELDS 1 %member %number",
                                "%hash FXX KEEPTTL FIELDS 1 %member %number")
                        .does(FieldAccess::set));
    }

    private static Command.Declaration named(String name) {
        return Hashes.named(name)
                .since("8.0.0")
                .complexity("O(N) where N is the number of specified fields")
                .needsLeader(Reason.NEWEST);
    }

    private static Reply getAndDelete(Execution execution) {
        Members hash = Hashes.toWrite(execution);
        List<byte[]> fields = FieldExpiry.fields(execution, 2, FieldExpiry.COUNT_OF_OTHERS);
        hash.require(fields);
        return getAnd(execution, hash, fields, hash::remove, "hdel");
    }

    private static Reply getAndExpire(Execution execution) {
        Members hash = Hashes.toWrite(execution);
        var options = new FieldOptions(execution, false);
        List<byte[]> fields = options.fields();
        hash.requireWithDeadlines(fields);
        long deadlineMillis = options.deadlineMillis().orElse(Head.NO_DEADLINE);
        if (Deadlines.hasCome(deadlineMillis, execution)) return getAnd(execution, hash, fields, hash::remove, "hdel");
        return getAnd(
                execution,
                hash,
                fields,
                field -> {
                    if (options.deadlineMillis().isEmpty()
                            && (!options.persists() || hash.deadlineMillis(field) == Head.NO_DEADLINE)) return false;
                    hash.expireAt(field, deadlineMillis);
                    return true;
                },
                options.persists() ? "hpersist" : "hexpire");
    }

    /// @param change is applied to each field that exists, and tells whether it has changed anything
    private static Reply getAnd(
            Execution execution, Members hash, List<byte[]> fields, Predicate<byte[]> change, String event) {
        List<Reply> values = new ArrayList<>(fields.size());
        boolean isChanged = false;
        for (byte[] field : fields) {
            byte[] value = hash.get(field);
            values.add(value == null ? Reply.NULL : Reply.bulk(value));
            if (value != null && change.test(field)) isChanged = true;
        }
        if (event.equals("hdel")) hash.save();
        else hash.saveDeadlines();
        if (isChanged) execution.announce(KeyEvents.Type.HASH, event, execution.key(1));
        return Reply.array(values);
    }

    private static Reply set(Execution execution) {
        var options = new FieldOptions(execution, true);
        Members hash = Hashes.toWrite(execution);
        List<byte[]> fields = options.fields();
        hash.requireWithDeadlines(fields);
        if (!options.admit(hash)) return Reply.ZERO;

        long deadlineMillis = options.deadlineMillis().orElse(Head.NO_DEADLINE);
        boolean isOver = Deadlines.hasCome(deadlineMillis, execution);
        boolean expires = !isOver && deadlineMillis != Head.NO_DEADLINE;
        for (int i = 0; i < fields.size(); i++) {
            if (isOver) hash.remove(fields.get(i));
            else if (options.keepsDeadlines()) hash.putInTime(fields.get(i), options.value(i));
            else hash.put(fields.get(i), options.value(i));
            if (expires) hash.expireAt(fields.get(i), deadlineMillis);
        }
        hash.save();
        execution.announce(KeyEvents.Type.HASH, "hset", execution.key(1));
        if (isOver || expires) execution.announce(KeyEvents.Type.HASH, isOver ? "hdel" : "hexpire", execution.key(1));
        return Reply.ONE;
    }
}
