package io.quorate.core.command.hash;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Command;
import io.quorate.core.command.ElementNames;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.LazyReplies;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.ElementCursor;
import io.quorate.core.command.element.PickedMembers;
import io.quorate.core.command.number.ExtendedFloat;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Hashes: fields with values under one key.
public final class Hashes {
    private static final String SIZE = "O(N) where N is the size of the hash";

    private Hashes() {}

    static Command.Declaration named(String name) {
        return Command.named(name)
                .group("hash")
                .since("2.0.0")
                .categories(Command.Category.HASH)
                .collection(Head.HASH);
    }

    static List<Command> writing() {
        return List.of(
                setting("hset")
                        .summary("Sets fields of a hash and returns how many of them are new.")
                        .examples("%hash %member %number", "%hash %member %number %value %number")
                        .announces(Events.ifWritten(KeyEvents.Type.HASH, "hset"))
                        .does(run -> Reply.integer(set(run, "hset"))),
                setting("hmset")
                        .deprecated("4.0.0", "`HSET` with multiple field-value pairs")
                        .summary("Sets fields of a hash.")
                        .examples("%hash %member %number %value %number")
                        .announces(Events.ifResult(KeyEvents.Type.HASH, "hset"))
                        .does(run -> {
                            set(run, "hmset");
                            return Reply.OK;
                        }),
                named("hsetnx")
                        .arity(4)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, INSERT))
                        .summary("Sets a field of a hash if it does not exist.")
                        .syntax("key field value")
                        .examples("%hash %member %number")
                        .announces(Events.ifResult(KeyEvents.Type.HASH, "hset"))
                        .needsLeader(Reason.NEWEST)
                        .does(Hashes::setIfAbsent),
                incrementing("hincrby")
                        .summary("Increments a number in a field; a field that does not exist counts as 0.")
                        .does(Hashes::add),
                incrementing("hincrbyfloat")
                        .since("2.6.0")
                        .summary("Increments a floating point number in a field; a field that does not exist counts as"
                                + " 0.")
                        .does(Hashes::addFloat),
                named("hdel")
                        .arity(-3)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .complexity("O(N) where N is the number of fields to be removed")
                        .summary("Deletes fields of a hash and returns how many existed.")
                        .syntax("key field [field ...]")
                        .examples("%hash %member", "%hash %member %member")
                        .announces(Events.ifResult(KeyEvents.Type.HASH, "hdel"))
                        .leaderless(Way.CHANGE_NAMED)
                        .elements(ElementNames.from(2, 1))
                        .does(Hashes::delete));
    }

    private static Command.Declaration setting(String name) {
        return named(name)
                .arity(-4)
                .flags(WRITE, DENYOOM, FAST)
                .keys(KeyRange.one(1, RW, UPDATE))
                .complexity("O(N) where N is the number of fields being set")
                .syntax("key field value [field value ...]")
                .leaderless(Way.CHANGE_NAMED)
                .elements(ElementNames.from(2, 2));
    }

    private static Command.Declaration incrementing(String name) {
        return named(name)
                .arity(4)
                .flags(WRITE, DENYOOM, FAST)
                .keys(KeyRange.one(1, RW, ACCESS, UPDATE))
                .syntax("key field increment")
                .examples("%hash %member %count")
                .announces(Events.ifWritten(KeyEvents.Type.HASH, name))
                .leaderless(Way.INCREMENT_NAMED)
                .elements(ElementNames.one(2));
    }

    static List<Command> readingFields() {
        return List.of(
                ofField("hget")
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .summary("Returns the value of a field.")
                        .does(run -> valueOf(read(run).get(run.argument(2)))),
                named("hmget")
                        .arity(-3)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .complexity("O(N) where N is the number of fields being requested")
                        .summary("Returns the values of several fields.")
                        .syntax("key field [field ...]")
                        .examples("%hash %member %member")
                        .leaderless(Way.READ_NAMED)
                        .elements(ElementNames.from(2, 1))
                        .does(Hashes::getSeveral),
                ofField("hstrlen")
                        .keys(KeyRange.one(1, RO))
                        .since("3.2.0")
                        .summary("Returns the length of a field's value, in bytes.")
                        .does(run -> {
                            byte[] value = read(run).get(run.argument(2));
                            return Reply.integer(value == null ? 0 : value.length);
                        }),
                ofField("hexists")
                        .keys(KeyRange.one(1, RO))
                        .summary("Returns whether a hash has a field: 1 or 0.")
                        .does(run -> Reply.integer(read(run).has(run.argument(2)) ? 1 : 0)),
                named("hlen")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .summary("Returns the number of fields of a hash.")
                        .syntax("key")
                        .examples("%hash")
                        .leaderless(Way.COUNT)
                        .does(run -> Reply.integer(read(run).count())));
    }

    private static Command.Declaration ofField(String name) {
        return named(name)
                .arity(3)
                .flags(READONLY, FAST)
                .syntax("key field")
                .examples("%hash %member")
                .leaderless(Way.READ_NAMED)
                .elements(ElementNames.one(2));
    }

    static List<Command> readingAll() {
        return List.of(
                all("hkeys", "Returns the fields of a hash.")
                        .leaderless(Way.LIST_FIELDS)
                        .does(run -> listed(read(run).all(), Members.Member::name)),
                all("hvals", "Returns the values of a hash.")
                        .leaderless(Way.LIST_VALUES)
                        .does(run -> listed(read(run).all(), Members.Member::value)),
                all("hgetall", "Returns the fields of a hash with their values.")
                        .leaderless(Way.LIST_PAIRS)
                        .does(run -> new Reply.Pairs(flat(read(run).all()))),
                named("hrandfield")
                        .arity(-2)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .since("6.2.0")
                        .complexity("O(N) where N is the number of fields returned")
                        .summary("Returns random fields of a hash: distinct ones, or with repetition if the count is"
                                + " negative.")
                        .syntax("key [count [WITHVALUES]]")
                        .examples("%hash", "%hash %count WITHVALUES", "%hash -%count")
                        .leaderless(Way.PICK)
                        .does(Hashes::random),
                named("hscan")
                        .arity(-3)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .since("2.8.0")
                        .complexity("O(1) for every call; O(N) for a complete iteration over N fields")
                        .summary("Returns some fields with their values, and a cursor to continue with; 0 begins and"
                                + " ends.")
                        .syntax("key cursor [MATCH pattern] [COUNT count] [NOVALUES]")
                        .examples("%hash 0 COUNT 100")
                        .leaderless(Way.SCAN)
                        .does(run -> ElementCursor.scan(run, Head.HASH)));
    }

    private static Command.Declaration all(String name, String summary) {
        return named(name)
                .arity(2)
                .flags(READONLY)
                .keys(KeyRange.one(1, RO, ACCESS))
                .tips("nondeterministic_output_order")
                .complexity(SIZE)
                .summary(summary)
                .syntax("key")
                .examples("%hash");
    }

    // ---- Writing ----

    static Members toWrite(Execution execution) {
        Key key = execution.key(1);
        return new Members(execution.transaction(), key, Head.HASH, execution.head(key, Head.HASH));
    }

    private static long set(Execution execution, String name) {
        if (execution.count() % 2 != 0) throw new Refusal(Errors.wrongArity(name));
        Members members = toWrite(execution);
        long newCount = members.putAll(everySecond(execution, 2), everySecond(execution, 3));
        members.save();
        return newCount;
    }

    private static List<byte[]> everySecond(Execution execution, int first) {
        List<byte[]> arguments = new ArrayList<>(execution.count() / 2);
        for (int place = first; place < execution.count(); place += 2) arguments.add(execution.argument(place));
        return arguments;
    }

    private static Reply setIfAbsent(Execution execution) {
        Members members = toWrite(execution);
        if (members.has(execution.argument(2))) return Reply.ZERO;
        members.put(execution.argument(2), execution.argument(3));
        members.save();
        return Reply.ONE;
    }

    private static Reply add(Execution execution) {
        long increment = execution.integer(3);
        Members members = toWrite(execution);
        byte[] former = members.get(execution.argument(2));
        long before = former == null ? 0 : Numbers.integer(former, "ERR hash value is not an integer");
        long value = Numbers.sum(before, increment);
        members.putInTime(execution.argument(2), Numbers.bytes(value));
        members.save();
        return Reply.integer(value);
    }

    private static Reply addFloat(Execution execution) {
        ExtendedFloat increment = ExtendedFloat.parse(execution.argument(3));
        if (!increment.isFinite()) throw new Refusal("ERR value is NaN or Infinity");
        Members members = toWrite(execution);
        byte[] former = members.get(execution.argument(2));
        ExtendedFloat sum = (former == null ? ExtendedFloat.ZERO : floatOf(former)).plus(increment);
        if (!sum.isFinite()) throw new Refusal("ERR increment would produce NaN or Infinity");
        byte[] value = sum.toBytes();
        members.putInTime(execution.argument(2), value);
        members.save();
        return Reply.bulk(value);
    }

    private static ExtendedFloat floatOf(byte[] value) {
        try {
            return ExtendedFloat.parse(value);
        } catch (Refusal none) {
            throw new Refusal("ERR hash value is not a float");
        }
    }

    private static Reply delete(Execution execution) {
        Members members = toWrite(execution);
        List<byte[]> fields = Arrays.asList(execution.arguments()).subList(2, execution.count());
        long count = members.removeAll(fields);
        members.save();
        return Reply.integer(count);
    }

    // ---- Reading ----

    static Members read(Execution execution) {
        Key key = execution.key(1);
        return new Members(execution.transaction(), key, Head.HASH, execution.read(key, Head.HASH));
    }

    private static Reply valueOf(byte @Nullable [] value) {
        return value == null ? Reply.NULL : Reply.bulk(value);
    }

    private static Reply getSeveral(Execution execution) {
        Members members = read(execution);
        List<byte[]> fields = Arrays.asList(execution.arguments()).subList(2, execution.count());
        List<Reply> values = new ArrayList<>(fields.size());
        for (byte[] value : members.getAll(fields)) values.add(valueOf(value));
        return Reply.array(values);
    }

    private static Reply listed(List<Members.Member> members, Function<Members.Member, byte[]> part) {
        return Reply.bulks(members.stream().map(part).toList());
    }

    private static List<Reply> flat(List<Members.Member> members) {
        List<byte[]> both = new ArrayList<>(2 * members.size());
        for (Members.Member member : members) {
            both.add(member.name());
            both.add(member.value());
        }
        return LazyReplies.bulks(both);
    }

    private static Reply random(Execution execution) {
        if (execution.count() == 2) {
            List<Members.Member> one = PickedMembers.of(execution, read(execution), -1);
            return one.isEmpty() ? Reply.NULL : Reply.bulk(one.getFirst().name());
        }
        long count = execution.integer(2);
        boolean withValues = execution.count() == 4 && execution.says(3, "WITHVALUES");
        if (execution.count() > 4 || execution.count() == 4 && !withValues) throw new Refusal(Errors.SYNTAX);
        List<Members.Member> picked = PickedMembers.of(execution, read(execution), count);
        return withValues ? new Reply.Couples(flat(picked)) : listed(picked, Members.Member::name);
    }
}
