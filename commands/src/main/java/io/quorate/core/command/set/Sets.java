package io.quorate.core.command.set;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;

import io.quorate.core.collection.Members;
import io.quorate.core.collection.Shape;
import io.quorate.core.collection.Traits;
import io.quorate.core.command.Announcer;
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
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyChanges;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// Sets of members. Operations on several sets are in [SetAlgebra].
public final class Sets {
    private static final byte[] NO_BYTES = new byte[0];

    /// Builds a set in pieces.
    public static final Shape<byte[]> SHAPE = (transaction, key, made, more) -> {
        var members = new Members(transaction, key, Head.SET, made);
        for (byte[] member : more) {
            markText(members, member);
            members.add(member, NO_BYTES);
        }
        return members.head();
    };

    private Sets() {}

    static Command.Declaration named(String name) {
        return Command.named(name).group("set").categories(Command.Category.SET).collection(Head.SET);
    }

    static List<Command> writing() {
        return List.of(
                named("sadd")
                        .arity(-3)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, INSERT))
                        .complexity("O(N) where N is the number of members to add")
                        .summary("Adds members to a set and returns how many of them are new.")
                        .syntax("key member [member ...]")
                        .examples("%set %value", "%set %member %member")
                        .announces(Events.ifResult(KeyEvents.Type.SET, "sadd"))
                        .leaderless(Way.ADD_NAMED)
                        .elements(ElementNames.from(2, 1))
                        .does(Sets::add),
                named("srem")
                        .arity(-3)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .complexity("O(N) where N is the number of members to be removed")
                        .summary("Removes members from a set and returns how many existed.")
                        .syntax("key member [member ...]")
                        .examples("%set %member")
                        .announces(Events.ifResult(KeyEvents.Type.SET, "srem"))
                        .leaderless(Way.CHANGE_NAMED)
                        .elements(ElementNames.from(2, 1))
                        .does(Sets::remove),
                named("smove")
                        .arity(4)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                        .keys(KeyRange.one(2, RW, INSERT))
                        .summary("Moves a member from one set to another.")
                        .syntax("source destination member")
                        .examples("%set %set %member")
                        .announces(Events.of(Sets::announceMove).with(Events.NewKeys.OWN))
                        .needsLeader(Reason.SEVERAL)
                        .does(Sets::move),
                named("spop")
                        .arity(-2)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                        .tips("nondeterministic_output")
                        .complexity("O(1) for one member; O(N) where N is the size of the set with a count")
                        .summary("Removes random members from a set and returns them.")
                        .syntax("key [count]")
                        .examples("%set", "%set %count")
                        .announces(Events.ifResult(KeyEvents.Type.SET, "spop"))
                        .needsLeader(Reason.NEWEST)
                        .does(Sets::pop));
    }

    static List<Command> reading() {
        return List.of(
                named("sismember")
                        .arity(3)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .summary("Returns whether a set has a member: 1 or 0.")
                        .syntax("key member")
                        .examples("%set %member")
                        .leaderless(Way.READ_NAMED)
                        .elements(ElementNames.one(2))
                        .does(run -> Reply.integer(read(run, 1).has(run.argument(2)) ? 1 : 0)),
                named("smismember")
                        .arity(-3)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("6.2.0")
                        .complexity("O(N) where N is the number of members being checked")
                        .summary("Returns for each of several members whether a set has it: 1 or 0.")
                        .syntax("key member [member ...]")
                        .examples("%set %member %member")
                        .leaderless(Way.READ_NAMED)
                        .elements(ElementNames.from(2, 1))
                        .does(Sets::hasSeveral),
                named("scard")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .summary("Returns the number of members of a set.")
                        .syntax("key")
                        .examples("%set")
                        .leaderless(Way.COUNT)
                        .does(run -> Reply.integer(read(run, 1).count())),
                named("smembers")
                        .arity(2)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output_order")
                        .complexity("O(N) where N is the size of the set")
                        .summary("Returns the members of a set.")
                        .syntax("key")
                        .examples("%set")
                        .leaderless(Way.LIST_MEMBERS)
                        .does(run -> reply(read(run, 1).all())),
                named("srandmember")
                        .arity(-2)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .complexity("O(1) for one member; O(N) where N is the size of the set with a count")
                        .summary("Returns random members of a set: distinct ones, or with repetition if the count is"
                                + " negative.")
                        .syntax("key [count]")
                        .examples("%set", "%set %count", "%set -%count")
                        .leaderless(Way.PICK)
                        .does(Sets::random),
                named("sscan")
                        .arity(-3)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .since("2.8.0")
                        .complexity("O(1) for every call; O(N) for a complete iteration over N members")
                        .summary("Returns some members of a set, and a cursor to continue with; 0 begins and ends.")
                        .syntax("key cursor [MATCH pattern] [COUNT count]")
                        .examples("%set 0 COUNT 100")
                        .leaderless(Way.SCAN)
                        .does(run -> ElementCursor.scan(run, Head.SET)));
    }

    // ---- Writing ----

    private static Members toWrite(Execution execution, Key key) {
        return new Members(execution.transaction(), key, Head.SET, execution.head(key, Head.SET));
    }

    /// Adds a member to a set.
    ///
    /// @return whether the member is new
    static boolean put(Members members, byte[] member) {
        markText(members, member);
        return members.put(member, NO_BYTES);
    }

    private static void markText(Members members, byte[] member) {
        if (!isInteger(member)) members.mark(Traits.TEXT);
    }

    static boolean isInteger(byte[] member) {
        return Numbers.isInteger(member, 0, member.length);
    }

    private static long putAll(Members members, List<byte[]> names) {
        return members.putAll(names, Collections.nCopies(names.size(), NO_BYTES));
    }

    private static Reply add(Execution execution) {
        Members members = toWrite(execution, execution.key(1));
        List<byte[]> names = Arrays.asList(execution.arguments()).subList(2, execution.count());
        // Integers that come before the set's first text are put in order, as in Redis.
        int integers = (int) names.stream().takeWhile(Sets::isInteger).count();
        long count = putAll(members, names.subList(0, integers));
        if (integers < names.size()) members.mark(Traits.TEXT);
        count += putAll(members, names.subList(integers, names.size()));
        members.save();
        return Reply.integer(count);
    }

    private static Reply remove(Execution execution) {
        Members members = toWrite(execution, execution.key(1));
        List<byte[]> names = Arrays.asList(execution.arguments()).subList(2, execution.count());
        long count = members.removeAll(names);
        members.save();
        return Reply.integer(count);
    }

    private static Reply move(Execution execution) {
        Key source = execution.key(1);
        Key destination = execution.key(2);
        Head head = execution.transaction().head(source);
        if (head == null) return Reply.ZERO;
        if (head.type() != Head.SET) throw new Refusal(Errors.WRONG_TYPE);
        Members to = toWrite(execution, destination);
        byte[] member = execution.argument(3);
        if (Arrays.equals(source.bytes(), destination.bytes())) return Reply.integer(to.has(member) ? 1 : 0);
        var from = new Members(execution.transaction(), source, Head.SET, head);
        if (!from.remove(member)) return Reply.ZERO;
        from.save();
        put(to, member);
        to.save();
        if (execution.heedsQuotas()) execution.transaction().transfer(source, destination);
        return Reply.ONE;
    }

    private static Reply pop(Execution execution) {
        if (execution.count() > 3) throw new Refusal(Errors.SYNTAX);
        if (execution.count() == 2) {
            Members members = toWrite(execution, execution.key(1));
            if (members.count() == 0) return Reply.NULL;
            Members.Member drawn = members.draw(execution.random(), execution.random());
            members.remove(drawn);
            members.save();
            return Reply.bulk(drawn.name());
        }
        long count = Numbers.positive(execution, 2);
        Members members = toWrite(execution, execution.key(1));
        List<Members.Member> picked = PickedMembers.among(execution, members.toDraw(execution.random(), count), count);
        if (picked.size() == members.count()) {
            if (!picked.isEmpty()) execution.transaction().remove(execution.key(1));
        } else {
            for (Members.Member member : picked) members.remove(member);
            members.save();
        }
        return reply(picked);
    }

    // ---- Reading ----

    /// The set at a key that the client reads; empty if there is none.
    static Members read(Execution execution, int place) {
        Key key = execution.key(place);
        return new Members(execution.transaction(), key, Head.SET, execution.read(key, Head.SET));
    }

    private static Reply hasSeveral(Execution execution) {
        Members members = read(execution, 1);
        List<byte[]> names = Arrays.asList(execution.arguments()).subList(2, execution.count());
        List<Reply> found = new ArrayList<>(names.size());
        for (byte[] value : members.getAll(names)) found.add(value == null ? Reply.ZERO : Reply.ONE);
        return Reply.array(found);
    }

    private static Reply random(Execution execution) {
        if (execution.count() > 3) throw new Refusal(Errors.SYNTAX);
        if (execution.count() == 2) {
            Members members = read(execution, 1);
            if (members.count() == 0) return Reply.NULL;
            return Reply.bulk(
                    members.any(execution.random(), execution.random()).name());
        }
        long count = execution.integer(2);
        return Reply.bulks(names(PickedMembers.of(execution, read(execution, 1), count)));
    }

    public static List<byte[]> names(List<Members.Member> members) {
        List<byte[]> names = new ArrayList<>(members.size());
        for (Members.Member member : members) names.add(member.name());
        return names;
    }

    private static Reply reply(List<Members.Member> members) {
        return new Reply.Members(LazyReplies.bulks(names(members)));
    }

    private static void announceMove(Announcer run) {
        if (!run.hasResult() || !run.hasWritten()) return;
        run.announce(KeyEvents.Type.SET, "srem", 1);
        run.announceRemoved();
        Key to = run.execution().key(2);
        for (KeyChanges.Change change : run.changes()) {
            if (!change.key().head().equals(to.head())) continue;
            if (!change.existed()) run.announce(KeyEvents.Type.NEW, "new", to);
            run.announce(KeyEvents.Type.SET, "sadd", to);
        }
    }
}
