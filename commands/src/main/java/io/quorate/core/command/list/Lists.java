package io.quorate.core.command.list;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Sequence;
import io.quorate.core.command.Announcer;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.element.CountedKeys;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.Arrays;
import java.util.List;

/// Lists: elements in order, added and removed at both ends. Searches by value are in [ListSearch].
public final class Lists {
    private Lists() {}

    static Command.Declaration named(String name) {
        return Command.named(name)
                .group("list")
                .categories(Command.Category.LIST)
                .needsLeader(Reason.ORDER);
    }

    static List<Command> pushing() {
        return List.of(
                push("lpush", "1.0.0", "Adds elements to the front of a list, each before the previous one.")
                        .examples("%list %value")
                        .announces(Events.ifResult(KeyEvents.Type.LIST, "lpush"))
                        .does(run -> push(run, true, false)),
                push("rpush", "1.0.0", "Adds elements to the end of a list.")
                        .examples("%list %value", "%list %value %member")
                        .announces(Events.ifResult(KeyEvents.Type.LIST, "rpush"))
                        .does(run -> push(run, false, false)),
                push("lpushx", "2.2.0", "Adds elements to the front of a list if the list exists.")
                        .examples("%list %value")
                        .announces(Events.ifResult(KeyEvents.Type.LIST, "lpush"))
                        .does(run -> push(run, true, true)),
                push("rpushx", "2.2.0", "Adds elements to the end of a list if the list exists.")
                        .examples("%list %value")
                        .announces(Events.ifResult(KeyEvents.Type.LIST, "rpush"))
                        .does(run -> push(run, false, true)));
    }

    private static Command.Declaration push(String name, String since, String summary) {
        return named(name)
                .arity(-3)
                .flags(WRITE, DENYOOM, FAST)
                .keys(KeyRange.one(1, RW, INSERT))
                .since(since)
                .complexity("O(N) where N is the number of elements to add")
                .summary(summary)
                .syntax("key element [element ...]");
    }

    static List<Command> popping() {
        return List.of(
                pop("lpop", true, "Removes elements from the front of a list and returns them."),
                pop("rpop", false, "Removes elements from the end of a list and returns them."),
                moving("lmove", 5)
                        .since("6.2.0")
                        .summary("Removes an element from one end of a list, adds it to one end of another list, and"
                                + " returns it.")
                        .syntax("source destination <LEFT | RIGHT> <LEFT | RIGHT>")
                        .examples("%list %list LEFT RIGHT")
                        .announces(Events.of(Lists::announceMove))
                        .does(run -> move(run, isLeft(run, 3), isLeft(run, 4))),
                named("lmpop")
                        .arity(-4)
                        .flags(WRITE, MOVABLEKEYS)
                        .keys(KeyRange.counted(1, RW, ACCESS, DELETE))
                        .since("7.0.0")
                        .complexity("O(N+M) where N is the number of keys and M the number of elements returned")
                        .summary("Removes elements from one end of the first list that is not empty, and returns them"
                                + " with its key.")
                        .syntax("numkeys key [key ...] <LEFT | RIGHT> [COUNT count]")
                        .examples("2 %list %list RIGHT COUNT %count")
                        .announces(Events.of(Lists::announcePopFirst))
                        .does(run -> popFirst(run, 1)),
                moving("rpoplpush", 3)
                        .since("1.2.0")
                        .deprecated("6.2.0", "`LMOVE` with the `RIGHT` and `LEFT` arguments")
                        .summary("Removes the last element of a list, adds it to the front of another list, and returns"
                                + " it.")
                        .syntax("source destination")
                        .examples("%list %list")
                        .announces(Events.of(run -> announceMove(run, false, true)))
                        .does(run -> move(run, false, true)));
    }

    private static Command pop(String name, boolean isFront, String summary) {
        return named(name)
                .arity(-2)
                .flags(WRITE, FAST)
                .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                .complexity("O(N) where N is the number of elements returned")
                .summary(summary)
                .syntax("key [count]")
                .examples("%list", "%list %count")
                .announces(Events.ifResult(KeyEvents.Type.LIST, name))
                .does(run -> pop(run, isFront, name));
    }

    static Command.Declaration moving(String name, int arity) {
        return named(name)
                .arity(arity)
                .flags(WRITE, DENYOOM)
                .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                .keys(KeyRange.one(2, RW, INSERT));
    }

    static List<Command> byIndex(CommandLimits limits) {
        return List.of(
                named("llen")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .summary("Returns the length of a list.")
                        .syntax("key")
                        .examples("%list")
                        .does(run -> Reply.integer(read(run).count())),
                named("lindex")
                        .arity(3)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .summary("Returns an element by its index; negative indices count from the end.")
                        .syntax("key index")
                        .examples("%list %number")
                        .does(Lists::get),
                named("lrange")
                        .arity(4)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .complexity("O(N) where N is the number of elements in the range")
                        .summary("Returns the elements from one index to another; negative indices count from the end.")
                        .syntax("key start stop")
                        .examples("%list 0 99", "%list -%count -1")
                        .does(Lists::range),
                named("lset")
                        .arity(4)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .summary("Replaces an element.")
                        .syntax("key index element")
                        .examples("%list %number %value")
                        .announces(Events.ifResult(KeyEvents.Type.LIST, "lset"))
                        .does(Lists::set),
                named("ltrim")
                        .arity(4)
                        .flags(WRITE)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .complexity("O(N) where N is the number of elements to be removed")
                        .summary("Keeps the elements from one index to another and removes the others.")
                        .syntax("key start stop")
                        .examples("%list 1 -1", "%list 0 %number")
                        .announces(Events.of(Lists::announceTrim))
                        .does(new Trimming(limits)));
    }

    // ---- Both ends ----

    static Sequence toWrite(Execution execution, Key key) {
        return new Sequence(execution.transaction(), key, execution.head(key, Head.LIST));
    }

    private static Reply push(Execution execution, boolean isFront, boolean isForExisting) {
        Sequence sequence = toWrite(execution, execution.key(1));
        if (isForExisting && sequence.count() == 0) return Reply.ZERO;
        for (int place = 2; place < execution.count(); place++) add(sequence, isFront, execution.argument(place));
        sequence.save();
        return Reply.integer(sequence.count());
    }

    private static void add(Sequence sequence, boolean isFront, byte[] element) {
        if (isFront) sequence.addFirst(element);
        else sequence.addLast(element);
    }

    private static Reply pop(Execution execution, boolean isFront, String name) {
        if (execution.count() > 3) throw new Refusal(Errors.wrongArity(name));
        boolean isCounted = execution.count() == 3;
        long count = isCounted ? Numbers.positive(execution, 2) : 1;
        Sequence sequence = toWrite(execution, execution.key(1));
        if (sequence.count() == 0) return isCounted ? Reply.NULL_ARRAY : Reply.NULL;
        List<byte[]> popped = take(sequence, isFront, count);
        sequence.save();
        return isCounted ? Reply.bulks(popped) : Reply.bulk(popped.getFirst());
    }

    /// Removes elements from one end, the outermost first.
    static List<byte[]> take(Sequence sequence, boolean isFront, long count) {
        long size = sequence.count();
        long taken = Math.min(count, size);
        return isFront
                ? sequence.take(0, taken)
                : sequence.take(size - taken, size).reversed();
    }

    /// Removes elements from the first list that is not empty.
    ///
    /// @param countPlace index of the number of keys, which the keys follow
    /// @return the key and the elements; [Reply#NULL_ARRAY] if all lists are empty
    static Reply popFirst(Execution execution, int countPlace) {
        CountedKeys keys = CountedKeys.at(execution, countPlace, Errors.SYNTAX);
        if (keys.end() == execution.count()) throw new Refusal(Errors.SYNTAX);
        boolean isFront = isLeft(execution, keys.end());
        long count = keys.count(keys.end() + 1);
        for (int place = countPlace + 1; place < keys.end(); place++) {
            Sequence sequence = toWrite(execution, execution.key(place));
            if (sequence.count() == 0) continue;
            List<byte[]> popped = take(sequence, isFront, count);
            sequence.save();
            return Reply.array(List.of(Reply.bulk(execution.argument(place)), Reply.bulks(popped)));
        }
        return Reply.NULL_ARRAY;
    }

    static boolean isLeft(Execution execution, int place) {
        if (execution.says(place, "LEFT")) return true;
        if (execution.says(place, "RIGHT")) return false;
        throw new Refusal(Errors.SYNTAX);
    }

    /// Moves an element from the list at the first argument to that at the second.
    ///
    /// @return the element; [Reply#NULL] if the first list is empty
    static Reply move(Execution execution, boolean fromFront, boolean toFront) {
        Key source = execution.key(1);
        Key destination = execution.key(2);
        Sequence from = toWrite(execution, source);
        if (from.count() == 0) return Reply.NULL;
        boolean isSame = Arrays.equals(source.bytes(), destination.bytes());
        Sequence to = isSame ? from : toWrite(execution, destination);
        byte[] element = take(from, fromFront, 1).getFirst();
        if (!isSame) from.save();
        add(to, toFront, element);
        to.save();
        return Reply.bulk(element);
    }

    // ---- By index ----

    static Sequence read(Execution execution) {
        Key key = execution.key(1);
        return new Sequence(execution.transaction(), key, execution.read(key, Head.LIST));
    }

    private static Reply get(Execution execution) {
        Sequence sequence = read(execution);
        if (sequence.count() == 0) return Reply.NULL;
        long index = fromStart(execution.integer(2), sequence.count());
        return index < 0 || index >= sequence.count() ? Reply.NULL : Reply.bulk(sequence.get(index));
    }

    private static long fromStart(long index, long count) {
        return index < 0 ? index + count : index;
    }

    private static Reply range(Execution execution) {
        long start = execution.integer(2);
        long stop = execution.integer(3);
        Sequence sequence = read(execution);
        long from = Math.max(0, fromStart(start, sequence.count()));
        long to = Math.min(sequence.count() - 1, fromStart(stop, sequence.count())) + 1;
        return Reply.bulks(sequence.range(from, to));
    }

    private static Reply set(Execution execution) {
        Sequence sequence = toWrite(execution, execution.key(1));
        if (sequence.count() == 0) throw new Refusal(Errors.NO_SUCH_KEY);
        long index = fromStart(execution.integer(2), sequence.count());
        if (index < 0 || index >= sequence.count()) throw new Refusal("ERR index out of range");
        sequence.set(index, execution.argument(3));
        sequence.save();
        return Reply.OK;
    }

    private record Trimming(CommandLimits limits) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            long start = execution.integer(2);
            long stop = execution.integer(3);
            Key key = execution.key(1);
            Sequence sequence = toWrite(execution, key);
            long from = Math.max(0, fromStart(start, sequence.count()));
            long to = Math.min(sequence.count() - 1, fromStart(stop, sequence.count())) + 1;
            if (from < to && limits.makesAnew(execution, sequence.count() - (to - from), to - from)) {
                Filling<byte[]> kept = Filling.of(key, Sequence.SHAPE, new IndexWalk(key, from, to));
                return Building.ofKept(execution, limits, this, kept, Reply.OK);
            }
            sequence.trim(from, to);
            sequence.save();
            return Reply.OK;
        }
    }

    // ---- Keyspace events ----

    private static void announceTrim(Announcer run) {
        Execution execution = run.execution();
        if (run.hasWritten() || execution.transaction().exists(execution.key(1)))
            run.announce(KeyEvents.Type.LIST, "ltrim", 1);
    }

    /// The events of `LMOVE` and `BLMOVE`.
    static void announceMove(Announcer run) {
        announceMove(run, run.execution().says(3, "LEFT"), run.execution().says(4, "LEFT"));
    }

    static void announceMove(Announcer run, boolean fromLeft, boolean toLeft) {
        if (!run.hasResult()) return;
        run.announce(KeyEvents.Type.LIST, toLeft ? "lpush" : "rpush", 2);
        run.announce(KeyEvents.Type.LIST, fromLeft ? "lpop" : "rpop", 1);
    }

    /// The event of `LMPOP` and `BLMPOP`.
    static void announcePopFirst(Announcer run) {
        run.announcePopped(KeyEvents.Type.LIST, run.hasOption("LEFT", 2) ? "lpop" : "rpop");
    }
}
