package io.quorate.core.command.zset;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Making;
import io.quorate.core.collection.Scored;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.element.Combining;
import io.quorate.core.command.element.CountedKeys;
import io.quorate.core.command.number.Scores;
import io.quorate.core.command.zset.ScoredSelection.Aggregate;
import io.quorate.core.command.zset.ScoredSelection.Kind;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.List;

/// Unions, intersections and differences of sorted sets. Sets are allowed, too: their members have the score 1.
public final class SortedSetAlgebra {
    private final Execution execution;
    private final Kind kind;
    private final String name;
    /// Index of the argument that gives the number of keys.
    private final int countPlace;

    private int end;
    private double[] weights = new double[0];
    private Aggregate aggregate = Aggregate.SUM;
    private boolean withScores;

    private SortedSetAlgebra(Execution execution, Kind kind, String name, int countPlace) {
        this.execution = execution;
        this.kind = kind;
        this.name = name;
        this.countPlace = countPlace;
    }

    public static List<Command> commands(CommandLimits limits) {
        return List.of(
                answering(limits, "zunion", Kind.UNION),
                answering(limits, "zinter", Kind.INTER),
                answering(limits, "zdiff", Kind.DIFF),
                storing(limits, "zunionstore", "2.0.0", Kind.UNION),
                storing(limits, "zinterstore", "2.0.0", Kind.INTER),
                storing(limits, "zdiffstore", "6.2.0", Kind.DIFF),
                SortedSets.named("zintercard")
                        .arity(-3)
                        .flags(READONLY, MOVABLEKEYS)
                        .keys(KeyRange.counted(1, RO, ACCESS))
                        .since("7.0.0")
                        .complexity("O(N*K) where N is the size of the smallest sorted set and K the number of keys")
                        .summary("Counts the members that are in all sorted sets, up to a limit.")
                        .syntax("numkeys key [key ...] [LIMIT limit]")
                        .examples("2 %zset %zset")
                        .leaderless(Way.COMBINE)
                        .does(run -> countCommon(run, limits)));
    }

    private static String options(Kind kind) {
        return kind == Kind.DIFF ? "" : " [WEIGHTS weight [weight ...]] [AGGREGATE <SUM | MIN | MAX>]";
    }

    private static String cost(Kind kind) {
        return kind == Kind.INTER
                ? "O(N*K)+O(M*log(M)) where N is the size of the smallest sorted set, K the number of keys and M the"
                        + " size of the result"
                : "O(N*log(N)) where N is the number of members in all of them";
    }

    private static String what(Kind kind) {
        return switch (kind) {
            case UNION -> "members that are in any of the sorted sets";
            case INTER -> "members that are in all sorted sets";
            case DIFF -> "members that are in the first sorted set and in no other";
        };
    }

    private static Command answering(CommandLimits limits, String name, Kind kind) {
        return SortedSets.named(name)
                .arity(-3)
                .flags(READONLY, MOVABLEKEYS)
                .keys(KeyRange.counted(1, RO, ACCESS))
                .since("6.2.0")
                .complexity(cost(kind))
                .summary("Returns the " + what(kind) + ".")
                .syntax("numkeys key [key ...]" + options(kind) + " [WITHSCORES]")
                .examples("2 %zset %zset WITHSCORES")
                .leaderless(Way.COMBINE)
                .does(run -> list(run, limits, name, kind));
    }

    private static Reply list(Execution execution, CommandLimits limits, String name, Kind kind) {
        var request = new SortedSetAlgebra(execution, kind, name, 1);
        ScoredSelection selection = request.selection(true);
        return new Combining(
                        execution,
                        limits,
                        run -> list(run, limits, name, kind),
                        selection.sources(),
                        selection.walked())
                .list(selection, scored -> scored.member().length, members -> {
                    Scored.sort(members);
                    return SortedSets.reply(members, request.withScores);
                });
    }

    private static Command storing(CommandLimits limits, String name, String since, Kind kind) {
        return SortedSets.named(name)
                .arity(-4)
                .flags(WRITE, DENYOOM, MOVABLEKEYS)
                .keys(KeyRange.one(1, OW, UPDATE))
                .keys(KeyRange.counted(2, RO, ACCESS))
                .since(since)
                .complexity(cost(kind))
                .summary("Stores the " + what(kind) + " as a new sorted set, and returns their number.")
                .syntax("destination numkeys key [key ...]" + options(kind))
                .examples("%zset 2 %zset %zset")
                .announces(Events.ifStored(KeyEvents.Type.SORTED_SET, name, 1))
                .needsLeader(Reason.SEVERAL)
                .does(new Storing(limits, name, kind));
    }

    /// Replaces the value of a key by a new sorted set.
    private record Storing(CommandLimits limits, String name, Kind kind) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            ScoredSelection members = new SortedSetAlgebra(execution, kind, name, 2).selection(false);
            Key destination = execution.key(1);
            Making making = members.making(execution.transaction(), destination);
            return Building.inPlaceOf(execution, limits, this, members.sources(), destination, making);
        }
    }

    private static Reply countCommon(Execution execution, CommandLimits limits) {
        var request = new SortedSetAlgebra(execution, Kind.INTER, "zintercard", 1);
        CountedKeys keys = request.keys();
        List<Key> sources = request.sources(); // checked before the options, as in Redis
        long limit = keys.limit();
        ScoredSelection selection = request.selection(sources);
        return new Combining(execution, limits, run -> countCommon(run, limits), sources, selection.walked())
                .count(selection, limit);
    }

    private CountedKeys keys() {
        long count = execution.integer(countPlace);
        if (count < 1) throw new Refusal("ERR at least 1 input key is needed for '" + name + "' command");
        if (count > execution.count() - countPlace - 1) throw new Refusal(Errors.SYNTAX);
        end = countPlace + 1 + (int) count;
        return new CountedKeys(execution, end);
    }

    private ScoredSelection selection(boolean mayHaveScores) {
        keys();
        List<Key> sources = sources();
        readOptions(mayHaveScores);
        return selection(sources);
    }

    private ScoredSelection selection(List<Key> sources) {
        return ScoredSelection.of(execution.transaction(), kind, aggregate, weights, sources);
    }

    private void readOptions(boolean mayHaveScores) {
        int count = end - countPlace - 1;
        for (int place = end; place < execution.count(); place++) {
            int left = execution.count() - place - 1;
            if (kind != Kind.DIFF && execution.says(place, "WEIGHTS") && left >= count) {
                weights = new double[count];
                for (int i = 0; i < count; i++) weights[i] = weight(++place);
            } else if (kind != Kind.DIFF && execution.says(place, "AGGREGATE") && left >= 1) {
                aggregate = aggregate(++place);
            } else if (mayHaveScores && execution.says(place, "WITHSCORES")) {
                withScores = true;
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
    }

    private double weight(int place) {
        Double weight = Scores.parse(execution.argument(place));
        if (weight == null) throw new Refusal("ERR weight value is not a float");
        return weight;
    }

    private Aggregate aggregate(int place) {
        for (Aggregate each : Aggregate.values()) if (execution.says(place, each.name())) return each;
        throw new Refusal(Errors.SYNTAX);
    }

    private List<Key> sources() {
        List<Key> sources = new ArrayList<>();
        for (int place = countPlace + 1; place < end; place++) {
            Key key = execution.key(place);
            Head head = execution.read(key);
            boolean isRight = head == null || head.type() == Head.SORTED_SET || head.type() == Head.SET;
            if (!isRight) throw new Refusal(Errors.WRONG_TYPE);
            sources.add(key);
        }
        return sources;
    }
}
