package io.quorate.core.command.hash;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.expiry.Deadlines;
import io.quorate.core.command.expiry.ExpireCondition;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongUnaryOperator;

/// Deadlines of single fields of a hash: set, read and removed. The reply has a number for each field.
public final class FieldExpiry {
    /// Latest deadline that Redis accepts for a field, in the year 4199.
    static final long LATEST_MILLIS = (1L << 46) - 1;

    private static final long NO_FIELD = -2;
    private static final long NO_DEADLINE = -1;
    private static final long NOT_ADMITTED = 0;
    private static final long DONE = 1;
    private static final long DELETED = 2;

    private static final String COUNT_OF_SETTING = "ERR Parameter `numFields` should be greater than 0";
    static final String COUNT_OF_OTHERS = "ERR Number of fields must be a positive integer";

    private FieldExpiry() {}

    static List<Command> commands() {
        return List.of(
                setting("hexpire", "seconds", "in seconds from now", 1000, true),
                setting("hpexpire", "milliseconds", "in milliseconds from now", 1, true),
                setting("hexpireat", "unix-time-seconds", "in seconds since 1970", 1000, false),
                setting("hpexpireat", "unix-time-milliseconds", "in milliseconds since 1970", 1, false),
                asking("httl")
                        .summary("Returns how many seconds fields of a hash have left; -1 for a field that never"
                                + " expires, -2 for one that does not exist.")
                        .examples("%hash FIELDS 2 %member %member")
                        .does(run -> ask(run, deadline -> seconds(deadline - run.nowMillis()))),
                asking("hpttl")
                        .summary("Returns how many milliseconds fields of a hash have left; -1 or -2 as for `HTTL`.")
                        .examples("%hash FIELDS 1 %member")
                        .does(run -> ask(run, deadline -> deadline - run.nowMillis())),
                asking("hexpiretime")
                        .summary("Returns the expiry times of fields of a hash, in seconds since 1970; -1 or -2 as for"
                                + " `HTTL`.")
                        .examples("%hash FIELDS 1 %member")
                        .does(run -> ask(run, FieldExpiry::seconds)),
                asking("hpexpiretime")
                        .summary("Returns the expiry times of fields of a hash, in milliseconds since 1970; -1 or -2 as"
                                + " for `HTTL`.")
                        .examples("%hash FIELDS 1 %member")
                        .does(run -> ask(run, deadline -> deadline)),
                named("hpersist")
                        .arity(-5)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .summary("Removes the TTLs of fields of a hash: 1 for each; -1 or -2 as for `HTTL`.")
                        .syntax("key FIELDS numfields field [field ...]")
                        .examples("%hash FIELDS 2 %member %member")
                        .does(FieldExpiry::persist));
    }

    private static Command.Declaration named(String name) {
        return Hashes.named(name)
                .since("7.4.0")
                .complexity("O(N) where N is the number of specified fields")
                .needsLeader(Reason.NEWEST);
    }

    private static Command setting(String name, String argument, String form, long unitMillis, boolean isFromNow) {
        String time = (isFromNow ? "%" : "%unix-") + (unitMillis == 1 ? "millis" : "seconds");
        return named(name)
                .arity(-6)
                .flags(WRITE, DENYOOM, FAST)
                .keys(KeyRange.one(1, RW, UPDATE))
                .summary("Sets the expiry time of fields of a hash, " + form + ": 1 for each, 2 if it has come and the"
                        + " field is deleted, 0 if the condition does not hold, -2 if there is no such field.")
                .syntax("key " + argument + " [NX | XX | GT | LT] FIELDS numfields field [field ...]")
                .examples("%hash " + time + " FIELDS 2 %member %member", "%hash " + time + " GT FIELDS 1 %member")
                .does(run -> expire(run, name, unitMillis, isFromNow));
    }

    private static Command.Declaration asking(String name) {
        return named(name)
                .arity(-5)
                .flags(READONLY, FAST)
                .keys(KeyRange.one(1, RO, ACCESS))
                .syntax("key FIELDS numfields field [field ...]");
    }

    // ---- Arguments ----

    /// The fields behind the word `FIELDS` and their number.
    ///
    /// @param wrongCount the error if the number is not positive
    static List<byte[]> fields(Execution execution, int place, String wrongCount) {
        if (!execution.says(place, "FIELDS")) {
            throw new Refusal("ERR Mandatory argument FIELDS is missing or not at the right position");
        }
        if (Numbers.atLeast(1, execution.argument(place + 1), wrongCount) != execution.count() - place - 2) {
            throw new Refusal("ERR The `numfields` parameter must match the number of arguments");
        }
        return Arrays.asList(execution.arguments()).subList(place + 2, execution.count());
    }

    static long deadline(Execution execution, int place, String name, long unitMillis, boolean isFromNow) {
        long amount = execution.integer(place);
        if (amount < 0) throw new Refusal("ERR invalid expire time, must be >= 0");
        long base = isFromNow ? execution.nowMillis() : 0;
        if (amount > LATEST_MILLIS / unitMillis || amount * unitMillis > LATEST_MILLIS - base) {
            throw new Refusal(Errors.invalidExpireTime(name));
        }
        return amount * unitMillis + base;
    }

    // ---- Commands ----

    private static Reply expire(Execution execution, String name, long unitMillis, boolean isFromNow) {
        Members hash = Hashes.toWrite(execution);
        long deadlineMillis = deadline(execution, 2, name, unitMillis, isFromNow);
        ExpireCondition condition = ExpireCondition.one(execution, 3);
        List<byte[]> fields = fields(execution, condition.isNone() ? 3 : 4, COUNT_OF_SETTING);
        hash.requireWithDeadlines(fields);
        List<Reply> replies = new ArrayList<>(fields.size());
        boolean isDeleting = Deadlines.hasCome(deadlineMillis, execution);
        boolean isChanged = false;
        for (byte[] field : fields) {
            long result = DONE;
            if (!hash.has(field)) {
                result = NO_FIELD;
            } else if (!condition.admits(hash.deadlineMillis(field), deadlineMillis)) {
                result = NOT_ADMITTED;
            } else if (isDeleting) {
                hash.remove(field);
                result = DELETED;
            } else {
                hash.expireAt(field, deadlineMillis);
            }
            isChanged |= result > 0;
            replies.add(Reply.integer(result));
        }
        if (isDeleting) hash.save();
        else hash.saveDeadlines();
        if (isChanged) {
            execution.announce(KeyEvents.Type.HASH, isDeleting ? "hdel" : "hexpire", execution.key(1));
        }
        return Reply.array(replies);
    }

    private static Reply persist(Execution execution) {
        Members hash = Hashes.toWrite(execution);
        List<byte[]> fields = fields(execution, 2, COUNT_OF_OTHERS);
        hash.require(fields);
        List<Reply> replies = new ArrayList<>(fields.size());
        boolean isChanged = false;
        for (byte[] field : fields) {
            long result = DONE;
            if (!hash.has(field)) {
                result = NO_FIELD;
            } else if (hash.deadlineMillis(field) == Head.NO_DEADLINE) {
                result = NO_DEADLINE;
            } else {
                hash.expireAt(field, Head.NO_DEADLINE);
                isChanged = true;
            }
            replies.add(Reply.integer(result));
        }
        hash.saveDeadlines();
        if (isChanged) execution.announce(KeyEvents.Type.HASH, "hpersist", execution.key(1));
        return Reply.array(replies);
    }

    /// @param answer the number for a deadline, both from milliseconds since 1970
    private static Reply ask(Execution execution, LongUnaryOperator answer) {
        Members hash = Hashes.read(execution);
        List<byte[]> fields = fields(execution, 2, COUNT_OF_OTHERS);
        hash.require(fields);
        List<Reply> replies = new ArrayList<>(fields.size());
        for (byte[] field : fields) {
            long deadline = hash.deadlineMillis(field);
            if (!hash.has(field)) replies.add(Reply.integer(NO_FIELD));
            else if (deadline == Head.NO_DEADLINE) replies.add(Reply.integer(NO_DEADLINE));
            else replies.add(Reply.integer(answer.applyAsLong(deadline)));
        }
        return Reply.array(replies);
    }

    /// Seconds, rounded up, unlike those of keys.
    private static long seconds(long millis) {
        return (millis + 999) / 1000;
    }
}
