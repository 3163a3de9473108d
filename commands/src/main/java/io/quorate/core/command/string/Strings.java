package io.quorate.core.command.string;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Blocks;
import io.quorate.core.command.Announcer;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.OptionWords;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.expiry.Deadlines;
import io.quorate.core.command.scatter.KeysApart;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyChanges;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Strings: set, read, extended and changed in parts. Increments are in [Counting].
public final class Strings {
    private static final Reply EMPTY = Reply.bulk(new byte[0]);

    private Strings() {}

    static Command.Declaration named(String name) {
        return Command.named(name).group("string").categories(Command.Category.STRING);
    }

    static List<Command> readingAndSetting() {
        return List.of(
                named("get")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .summary("Returns the value of a key.")
                        .syntax("key")
                        .examples("%string")
                        .leaderless(Way.READ)
                        .does(Strings::get),
                named("set")
                        .arity(-3)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.variable(
                                1, "RW and ACCESS due to the optional `GET` argument", SetOptions::usesOf))
                        .summary("Sets a key to a value, whatever the key held, and removes its TTL unless told"
                                + " otherwise.")
                        .syntax("key value [NX | XX | IFEQ value | IFNE value | IFDEQ digest | IFDNE digest] [GET] "
                                + "[EX seconds | PX milliseconds | "
                                + "EXAT unix-time-seconds | PXAT unix-time-milliseconds | KEEPTTL]")
                        .examples(
                                "%string %value",
                                "%string %value NX EX %seconds",
                                "%string %value XX GET KEEPTTL",
                                "%counter %number IFNE %number")
                        .announces(Events.of(run -> announceSet(run, hasDeadlineOption(run))))
                        .leaderless(Way.SET)
                        .options(OptionWords.trailing(3, "NX", "XX", "IFEQ", "IFNE", "IFDEQ", "IFDNE", "GET"))
                        .does(Strings::set),
                named("getex")
                        .arity(-2)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, UPDATE).noting("RW and UPDATE because it changes the TTL"))
                        .since("6.2.0")
                        .summary("Returns the value of a key and changes its expiry time.")
                        .syntax("key [EX seconds | PX milliseconds | EXAT unix-time-seconds | "
                                + "PXAT unix-time-milliseconds | PERSIST]")
                        .examples("%string PX %millis", "%string PERSIST")
                        .announces(Events.of(Strings::announceGetex))
                        .needsLeader(Reason.NEWEST)
                        .does(Strings::getex),
                named("getdel")
                        .arity(2)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                        .since("6.2.0")
                        .summary("Returns the value of a key and deletes the key.")
                        .syntax("key")
                        .examples("%string")
                        .needsLeader(Reason.NEWEST)
                        .does(Strings::getdel),
                named("getset")
                        .arity(3)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, UPDATE))
                        .deprecated("6.2.0", "`SET` with the `GET` argument")
                        .summary("Sets a key to a value and returns the old value.")
                        .syntax("key value")
                        .examples("%string %value")
                        .announces(Events.of(run -> announceSet(run, false)))
                        .needsLeader(Reason.NEWEST)
                        .does(Strings::getset),
                named("setnx")
                        .arity(3)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, OW, INSERT))
                        .deprecated("2.6.12", "`SET` with the `NX` argument")
                        .summary("Sets a key to a value if the key does not exist.")
                        .syntax("key value")
                        .examples("%string %value")
                        .announces(Events.of(run -> announceSet(run, false)))
                        .needsLeader(Reason.NEWEST)
                        .does(Strings::setnx),
                expiring("setex", "2.0.0", "EX", "seconds")
                        .examples("%string %seconds %value")
                        .does(run -> setExpiring(run, Deadlines.Form.SECONDS_FROM_NOW, "setex")),
                expiring("psetex", "2.6.0", "PX", "milliseconds")
                        .examples("%string %millis %value")
                        .does(run -> setExpiring(run, Deadlines.Form.MILLIS_FROM_NOW, "psetex")));
    }

    /// @param option that of `SET` which replaces the command
    private static Command.Declaration expiring(String name, String since, String option, String unit) {
        return named(name)
                .arity(4)
                .flags(WRITE, DENYOOM)
                .keys(KeyRange.one(1, OW, UPDATE))
                .since(since)
                .deprecated("2.6.12", "`SET` with the `" + option + "` argument")
                .summary("Sets a key to a value that expires after a number of " + unit + ".")
                .syntax("key " + unit + " value")
                .announces(Events.of(run -> announceSet(run, true)))
                .leaderless(Way.SET);
    }

    /// @param valueBytesMax longest value that `APPEND` and `SETRANGE` may create, bytes: the limit of a bulk string
    static List<Command> parts(long valueBytesMax) {
        return List.of(
                named("append")
                        .arity(3)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, INSERT))
                        .since("2.0.0")
                        .complexity("O(N) where N is the length of the bytes that are added")
                        .summary("Appends bytes to a value; a key that does not exist counts as empty.")
                        .syntax("key value")
                        .examples("%string %value")
                        .announces(Events.ifWritten(KeyEvents.Type.STRING, "append"))
                        .needsLeader(Reason.PART)
                        .does(run -> append(run, valueBytesMax)),
                named("strlen")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .since("2.2.0")
                        .summary("Returns the length of a value, in bytes.")
                        .syntax("key")
                        .examples("%string")
                        .leaderless(Way.READ)
                        .does(Strings::strlen),
                named("setrange")
                        .arity(4)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .since("2.2.0")
                        .complexity("O(N) where N is the length of the bytes that are written")
                        .summary("Overwrites the bytes of a value from an offset on; a shorter value is first padded"
                                + " with zero bytes.")
                        .syntax("key offset value")
                        .examples("%string %number %value")
                        .announces(Events.ifWritten(KeyEvents.Type.STRING, "setrange"))
                        .needsLeader(Reason.PART)
                        .does(run -> setrange(run, valueBytesMax)),
                named("getrange")
                        .arity(4)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("2.4.0")
                        .complexity("O(N) where N is the length of the returned string")
                        .summary("Returns the bytes of a value from one offset to another; negative offsets count from"
                                + " its end.")
                        .syntax("key start end")
                        .examples("%string 0 %number")
                        .leaderless(Way.READ)
                        .does(Strings::getrange),
                named("substr")
                        .arity(4)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .complexity("O(N) where N is the length of the returned string")
                        .deprecated("2.0.0", "`GETRANGE`")
                        .summary("Does what `GETRANGE` does.")
                        .syntax("key start end")
                        .examples("%string 1 -1")
                        .leaderless(Way.READ)
                        .does(Strings::getrange));
    }

    static List<Command> several() {
        return List.of(
                named("mget")
                        .arity(-2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.all(RO, ACCESS))
                        .tips("request_policy:multi_shard")
                        .apart(KeysApart::listed)
                        .complexity("O(N) where N is the number of keys to retrieve")
                        .summary("Returns the values of several keys, all from the same moment.")
                        .syntax("key [key ...]")
                        .examples("%string %string", "%counter %counter %counter")
                        .leaderless(Way.READ)
                        .does(Strings::mget),
                named("mset")
                        .arity(-3)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.allWithValues(OW, UPDATE))
                        .tips("request_policy:multi_shard", "response_policy:all_succeeded")
                        .since("1.0.1")
                        .complexity("O(N) where N is the number of keys to set")
                        .summary("Sets several keys to values, all at the same moment.")
                        .syntax("key value [key value ...]")
                        .examples("%string %value %string %value")
                        .announces(Events.NONE.with(Events.NewKeys.EACH_IN_TURN))
                        .leaderless(Way.SET)
                        .does(Strings::mset),
                named("msetnx")
                        .arity(-3)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.allWithValues(OW, INSERT))
                        .since("1.0.1")
                        .complexity("O(N) where N is the number of keys to set")
                        .summary("Sets several keys to values if none of the keys exists.")
                        .syntax("key value [key value ...]")
                        .examples("%string %value %string %value")
                        .announces(Events.NONE.with(Events.NewKeys.EACH_IN_TURN))
                        .needsLeader(Reason.SEVERAL)
                        .does(Strings::msetnx));
    }

    private static Reply get(Execution execution) {
        return valueOf(execution.readString(execution.key(1)));
    }

    private static Reply set(Execution execution) {
        Key key = execution.key(1);
        SetOptions options = SetOptions.ofSet(execution);
        Head former = options.looksAtFormer()
                ? execution.whole(key)
                : execution.transaction().head(key);
        // The time is checked before the key's type, and both before anything is written.
        long deadlineMillis = options.deadlineMillis(execution, former, "set");
        if (options.returnsFormer()) {
            execution.transaction().countLookup(key, former != null);
            requireString(former);
        }
        boolean isSet = options.admit(former);
        // A value is stored even if its deadline has passed: the next reader finds the key expired.
        if (isSet) execution.transaction().put(key, Head.string(execution.argument(2), deadlineMillis));
        if (options.returnsFormer()) return valueOf(former);
        return isSet ? Reply.OK : Reply.NULL;
    }

    private static Reply getex(Execution execution) {
        Key key = execution.key(1);
        SetOptions options = SetOptions.ofGetex(execution);
        Head head = execution.readHead(key);
        requireString(head);
        // For a missing key the time is not checked, as in Redis.
        if (head == null) return Reply.NULL;
        Reply value = valueOf(Blocks.whole(execution.transaction(), key, head));
        if (options.hasTime()) {
            long deadlineMillis = options.deadlineMillis(execution, head, "getex");
            if (Deadlines.hasCome(deadlineMillis, execution)) {
                execution.transaction().remove(key);
            } else {
                execution.transaction().putDeadlines(key, head.withDeadline(deadlineMillis));
            }
        } else if (options.persists() && head.expires()) {
            execution.transaction().putDeadlines(key, head.withDeadline(Head.NO_DEADLINE));
        }
        return value;
    }

    private static Reply getdel(Execution execution) {
        Key key = execution.key(1);
        Head head = execution.readString(key);
        if (head != null) execution.transaction().remove(key);
        return valueOf(head);
    }

    private static Reply getset(Execution execution) {
        Key key = execution.key(1);
        Head former = execution.readString(key);
        execution.transaction().put(key, Head.string(execution.argument(2)));
        return valueOf(former);
    }

    private static Reply setnx(Execution execution) {
        Key key = execution.key(1);
        if (execution.transaction().exists(key)) return Reply.ZERO;
        execution.transaction().put(key, Head.string(execution.argument(2)));
        return Reply.ONE;
    }

    private static Reply setExpiring(Execution execution, Deadlines.Form form, String name) {
        long deadlineMillis = Deadlines.positive(execution, 2, form, name);
        execution.transaction().put(execution.key(1), Head.string(execution.argument(3), deadlineMillis));
        return Reply.OK;
    }

    private static Reply append(Execution execution, long valueBytesMax) {
        Blocks value = execution.blocks(execution.key(1));
        byte[] suffix = execution.argument(2);
        requireAllowed(value.length(), suffix.length, valueBytesMax);
        value.write(value.length(), suffix);
        value.save();
        return Reply.integer(value.length());
    }

    private static Reply strlen(Execution execution) {
        Key key = execution.key(1);
        Head head = execution.readPrefix(key);
        requireString(head);
        if (head == null) return Reply.ZERO;
        if (head.generation() == Head.NO_GENERATION) return Reply.integer(head.valueLength());
        return Reply.integer(execution.blocks(key).length());
    }

    private static Reply setrange(Execution execution, long valueBytesMax) {
        long offset = execution.integer(2);
        byte[] part = execution.argument(3);
        if (offset < 0) throw new Refusal("ERR offset is out of range");
        Blocks value = execution.blocks(execution.key(1));
        // Writing nothing does not extend a value, wherever it is written.
        if (part.length == 0) return Reply.integer(value.length());
        requireAllowed(offset, part.length, valueBytesMax);
        value.write((int) offset, part);
        value.save();
        return Reply.integer(value.length());
    }

    private static Reply getrange(Execution execution) {
        long start = execution.integer(2);
        long end = execution.integer(3);
        Blocks value = execution.readBlocks(execution.key(1));
        int length = value.length();
        if (length == 0 || start < 0 && end < 0 && start > end) return EMPTY;
        // A negative index counts from the end. An index before the beginning becomes the beginning, also for the end
        // of the range, as in Redis.
        long first = Math.max(0, start < 0 ? length + start : start);
        long last = Math.min(length - 1, Math.max(0, end < 0 ? length + end : end));
        if (first > last) return EMPTY;
        return Reply.bulk(value.read((int) first, (int) (last - first + 1)));
    }

    private static Reply mget(Execution execution) {
        List<@Nullable Head> heads = execution.readAll(keysOf(execution, 1));
        List<Reply> values = new ArrayList<>(heads.size());
        for (Head head : heads) {
            values.add(head == null || head.type() != Head.STRING ? Reply.NULL : valueOf(head));
        }
        return Reply.array(values);
    }

    private static Reply mset(Execution execution) {
        requirePairs(execution, "mset");
        setAll(execution, keysOf(execution, 2));
        return Reply.OK;
    }

    private static Reply msetnx(Execution execution) {
        requirePairs(execution, "msetnx");
        List<Key> keys = keysOf(execution, 2);
        for (Key key : keys) if (execution.transaction().exists(key)) return Reply.ZERO;
        setAll(execution, keys);
        return Reply.ONE;
    }

    private static void requirePairs(Execution execution, String name) {
        if (execution.count() % 2 == 0) throw new Refusal(Errors.wrongArity(name));
    }

    /// The keys among the arguments, every `step`th from the first on.
    private static List<Key> keysOf(Execution execution, int step) {
        List<Key> keys = new ArrayList<>(execution.count() / step);
        for (int place = 1; place < execution.count(); place += step) keys.add(execution.key(place));
        return keys;
    }

    private static void setAll(Execution execution, List<Key> keys) {
        for (int i = 0; i < keys.size(); i++) {
            execution.transaction().put(keys.get(i), Head.string(execution.argument(2 * i + 2)));
            execution.announce(KeyEvents.Type.STRING, "set", keys.get(i));
        }
    }

    private static Reply valueOf(@Nullable Head head) {
        return head == null ? Reply.NULL : new Reply.Bulk(head.row(), head.valueOffset(), head.valueLength());
    }

    private static void requireString(@Nullable Head head) {
        if (head != null && head.type() != Head.STRING) throw new Refusal(Errors.WRONG_TYPE);
    }

    /// @param offset number of bytes before those that are written
    private static void requireAllowed(long offset, int length, long valueBytesMax) {
        // Subtracting avoids an overflow: the limit is above the length of any argument.
        if (offset > valueBytesMax - length) {
            throw new Refusal("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
    }

    // ---- Keyspace events ----

    private static boolean hasDeadlineOption(Announcer run) {
        return run.hasOption("EX", 3) || run.hasOption("PX", 3) || run.hasOption("EXAT", 3) || run.hasOption("PXAT", 3);
    }

    private static void announceSet(Announcer run, boolean expires) {
        for (KeyChanges.Change change : run.changes()) {
            if (!change.exists()) continue;
            run.announce(KeyEvents.Type.STRING, "set", change.key());
            if (expires) run.announce(KeyEvents.Type.GENERIC, "expire", change.key());
        }
    }

    private static void announceGetex(Announcer run) {
        if (!run.hasWritten() || run.hasRemoved()) return;
        run.announce(KeyEvents.Type.GENERIC, run.hasOption("PERSIST", 2) ? "persist" : "expire", 1);
    }
}
