package io.quorate.core.command.set;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Filling;
import io.quorate.core.collection.IntegerOrder;
import io.quorate.core.collection.Walk;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.LazyReplies;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.element.Combining;
import io.quorate.core.command.element.CountedKeys;
import io.quorate.core.command.set.MemberSelection.Operation;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.List;

/// Unions, intersections and differences of sets.
public final class SetAlgebra {
    private static final String COST_ALL = "O(N) where N is the number of members in all given sets";
    private static final String COST_COMMON =
            "O(N*M) where N is the size of the smallest set and M is the number of sets";

    private SetAlgebra() {}

    public static List<Command> commands(CommandLimits limits) {
        return List.of(
                answering(limits, "sinter", Operation.INTERSECTION),
                answering(limits, "sunion", Operation.UNION),
                answering(limits, "sdiff", Operation.DIFFERENCE),
                Sets.named("sintercard")
                        .arity(-3)
                        .flags(READONLY, MOVABLEKEYS)
                        .keys(KeyRange.counted(1, RO, ACCESS))
                        .since("7.0.0")
                        .complexity(COST_COMMON)
                        .summary("Counts the members that are in all sets, up to a limit.")
                        .syntax("numkeys key [key ...] [LIMIT limit]")
                        .examples("2 %set %set", "2 %set %set LIMIT %count")
                        .leaderless(Way.COMBINE)
                        .does(run -> countCommon(run, limits)),
                storing(limits, "sinterstore", Operation.INTERSECTION),
                storing(limits, "sunionstore", Operation.UNION),
                storing(limits, "sdiffstore", Operation.DIFFERENCE));
    }

    private static String what(Operation operation) {
        return switch (operation) {
            case UNION -> "members that are in any of the sets";
            case INTERSECTION -> "members that are in all sets";
            case DIFFERENCE -> "members that are in the first set and in no other";
        };
    }

    private static Command answering(CommandLimits limits, String name, Operation operation) {
        return Sets.named(name)
                .arity(-2)
                .flags(READONLY)
                .keys(KeyRange.all(RO, ACCESS))
                .tips("nondeterministic_output_order")
                .complexity(operation == Operation.INTERSECTION ? COST_COMMON : COST_ALL)
                .summary("Returns the " + what(operation) + ".")
                .syntax("key [key ...]")
                .examples("%set %set")
                .leaderless(Way.COMBINE)
                .does(run -> list(run, limits, operation));
    }

    private static Reply list(Execution execution, CommandLimits limits, Operation operation) {
        MemberSelection selection =
                MemberSelection.of(execution.transaction(), operation, keys(execution, 1, execution.count()));
        return new Combining(
                        execution, limits, run -> list(run, limits, operation), selection.sets(), selection.walked())
                .list(
                        selection,
                        member -> member.length,
                        members -> new Reply.Members(LazyReplies.bulks(inOrder(operation, members))));
    }

    /// A union of a few integers is sorted, as in Redis. Other results have the order of the set that is walked
    /// through.
    private static List<byte[]> inOrder(Operation operation, List<byte[]> members) {
        boolean isByValue = operation == Operation.UNION
                && members.size() <= IntegerOrder.COUNT_MAX
                && members.stream().allMatch(Sets::isInteger);
        if (isByValue) members.sort(IntegerOrder::compare);
        return members;
    }

    private static Command storing(CommandLimits limits, String name, Operation operation) {
        return Sets.named(name)
                .arity(-3)
                .flags(WRITE, DENYOOM)
                .keys(KeyRange.one(1, OW, UPDATE))
                .keys(KeyRange.allFrom(2, RO, ACCESS))
                .complexity(operation == Operation.INTERSECTION ? COST_COMMON : COST_ALL)
                .summary("Stores the " + what(operation) + " as a new set, and returns their number.")
                .syntax("destination key [key ...]")
                .examples("%set %set %set")
                .announces(Events.ifStored(KeyEvents.Type.SET, name, 1))
                .needsLeader(Reason.SEVERAL)
                .does(new Storing(limits, operation));
    }

    /// Keys of sets that the client reads.
    private static List<Key> keys(Execution execution, int from, int to) {
        List<Key> keys = new ArrayList<>();
        for (int place = from; place < to; place++) {
            Sets.read(execution, place); // refuses other types
            keys.add(execution.key(place));
        }
        return keys;
    }

    private static Reply countCommon(Execution execution, CommandLimits limits) {
        CountedKeys keys = CountedKeys.at(execution, 1, "ERR Number of keys can't be greater than number of args");
        long limit = keys.limit();
        MemberSelection selection =
                MemberSelection.of(execution.transaction(), Operation.INTERSECTION, keys(execution, 2, keys.end()));
        return new Combining(execution, limits, run -> countCommon(run, limits), selection.sets(), selection.walked())
                .count(selection, limit);
    }

    /// Replaces the value of a key by a new set.
    private record Storing(CommandLimits limits, Operation operation) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            List<Key> sources = keys(execution, 2, execution.count());
            Key destination = execution.key(1);
            Walk<byte[]> members = MemberSelection.of(execution.transaction(), operation, sources);
            return Building.inPlaceOf(execution, limits, this, sources, Filling.of(destination, Sets.SHAPE, members));
        }
    }
}
