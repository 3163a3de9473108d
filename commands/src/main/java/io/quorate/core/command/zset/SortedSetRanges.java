package io.quorate.core.command.zset;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Filling;
import io.quorate.core.collection.RankRows;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Walk;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.zset.ScoreRange.By;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.Transaction;
import java.util.List;

/// Ranges of a sorted set, by rank, by score or by name: returned, counted, stored and removed.
public final class SortedSetRanges {
    private static final String COST =
            "O(log(N)+M) where N is the size of the sorted set and M that of what is returned";

    /// Most members of a cut, in rows of a turn. A cut reads all its members in one turn.
    private static final int CUT_TURNS_MAX = 256;

    /// If less than this part of the removed members is left, building the set anew costs less than the sweep.
    private static final int LEFT_SHARE = 8;

    private SortedSetRanges() {}

    static List<Command> ranges(CommandLimits limits) {
        return List.of(
                reading("zrange", "1.2.0", COST, "Returns the members of a range.")
                        .arity(-4)
                        .syntax("key start stop [BYSCORE | BYLEX] [REV] [LIMIT offset count] [WITHSCORES]")
                        .examples("%zset 0 99 WITHSCORES", "%zset +inf %number BYSCORE REV LIMIT 0 10")
                        .leaderless(Way.RANGE)
                        .does(run -> RangeRequest.named("zrange", run).reply()),
                SortedSets.named("zrangestore")
                        .arity(-5)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, OW, UPDATE))
                        .keys(KeyRange.one(2, RO, ACCESS))
                        .since("6.2.0")
                        .complexity("O(log(N)+M) where N is the size of the sorted set and M that of the range")
                        .summary("Stores the members of a range as a new sorted set, and returns their number.")
                        .syntax("dst src min max [BYSCORE | BYLEX] [REV] [LIMIT offset count]")
                        .examples("%zset %zset 0 %number")
                        .announces(Events.ifStored(KeyEvents.Type.SORTED_SET, "zrangestore", 1))
                        .needsLeader(Reason.SEVERAL)
                        .does(new Storing(limits)));
    }

    static List<Command> olderForms() {
        return List.of(
                older("zrevrange", "1.2.0", "`REV` argument", "ranks, the last one first")
                        .syntax("key start stop [WITHSCORES]")
                        .examples("%zset 0 99 WITHSCORES")
                        .does(run -> RangeRequest.named("zrevrange", run).reply()),
                older("zrangebyscore", "1.0.5", "`BYSCORE` argument", "scores")
                        .syntax("key min max [WITHSCORES] [LIMIT offset count]")
                        .examples("%zset %number +inf LIMIT 0 10")
                        .does(run -> RangeRequest.named("zrangebyscore", run).reply()),
                older("zrevrangebyscore", "2.2.0", "`REV` and `BYSCORE` arguments", "scores, the last one first")
                        .syntax("key max min [WITHSCORES] [LIMIT offset count]")
                        .examples("%zset %number -inf WITHSCORES LIMIT 0 10")
                        .does(run -> RangeRequest.named("zrevrangebyscore", run).reply()),
                older("zrangebylex", "2.8.9", "`BYLEX` argument", "names")
                        .syntax("key min max [LIMIT offset count]")
                        .examples("%lex [%member + LIMIT 0 10")
                        .does(run -> RangeRequest.named("zrangebylex", run).reply()),
                older("zrevrangebylex", "2.8.9", "`REV` and `BYLEX` arguments", "names, the last one first")
                        .syntax("key max min [LIMIT offset count]")
                        .examples("%lex (%member - LIMIT 0 10")
                        .does(run -> RangeRequest.named("zrevrangebylex", run).reply()));
    }

    private static Command.Declaration reading(String name, String since, String complexity, String summary) {
        return SortedSets.named(name)
                .flags(READONLY)
                .keys(KeyRange.one(1, RO, ACCESS))
                .since(since)
                .complexity(complexity)
                .summary(summary);
    }

    private static Command.Declaration older(String name, String since, String options, String what) {
        return reading(name, since, COST, "Returns the members of a range of " + what + ".")
                .arity(-4)
                .deprecated("6.2.0", "`ZRANGE` with the " + options)
                .leaderless(Way.RANGE);
    }

    static List<Command> counted() {
        return List.of(
                count("zcount", "2.0.0", "Counts the members in a range of scores.", By.SCORE),
                count("zlexcount", "2.8.9", "Counts the members in a range of names.", By.NAME));
    }

    private static Command count(String name, String since, String summary, By by) {
        return reading(name, since, "O(log(N)) where N is the size of the sorted set", summary)
                .arity(4)
                .flags(FAST)
                .syntax("key min max")
                .examples(by == By.NAME ? "%lex [%member +" : "%zset %number +inf")
                .leaderless(Way.COUNT_RANGE)
                .does(run -> {
                    ScoreRange.Unresolved range = ScoreRange.of(run, by, 2, false);
                    return Reply.integer(range.in(SortedSets.read(run, 1)).count());
                });
    }

    static List<Command> removed(CommandLimits limits) {
        return List.of(
                remove(limits, "zremrangebyrank", "2.0.0", "ranks", "key start stop", By.RANK),
                remove(limits, "zremrangebyscore", "1.2.0", "scores", "key min max", By.SCORE),
                remove(limits, "zremrangebylex", "2.8.9", "names", "key min max", By.NAME));
    }

    private static Command remove(CommandLimits limits, String name, String since, String what, String syntax, By by) {
        return SortedSets.named(name)
                .arity(4)
                .flags(WRITE)
                .keys(KeyRange.one(1, RW, DELETE))
                .since(since)
                .complexity("O(M*log(N)) where N is the size of the sorted set and M that of what is removed")
                .summary("Removes the members of a range of " + what + " and returns how many there were.")
                .syntax(syntax)
                .examples(
                        switch (by) {
                            case RANK -> "%zset 0 %number";
                            case SCORE -> "%zset -inf %number";
                            case NAME -> "%lex - [%member";
                        })
                .announces(Events.ifResult(KeyEvents.Type.SORTED_SET, name))
                .leaderless(Way.REMOVE_RANGE)
                .does(new Removing(limits, by));
    }

    private record Removing(CommandLimits limits, By by) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            ScoreRange.Unresolved unresolved = ScoreRange.of(execution, by, 2, false);
            Key key = execution.key(1);
            Ranking ranking = SortedSets.toWrite(execution, key);
            ScoreRange range = unresolved.in(ranking);
            long count = range.count();
            if (count == ranking.count()) {
                execution.transaction().remove(key);
            } else if (mayCut(execution, key, count, ranking.count() - count)
                    && ranking.tryCut(range.from(), range.to())) {
                ranking.save();
            } else if (limits.makesAnew(execution, count, ranking.count() - count)) {
                Walk<Scored> others =
                        new RankWalk(key, 0, range.from()).then(new RankWalk(key, range.to(), ranking.count()));
                Filling<?> kept = RankRows.filling(key, others);
                return Building.ofKept(execution, limits, this, kept, Reply.integer(count));
            } else {
                var _ = ranking.take(range.from(), range.to());
                ranking.save();
            }
            return Reply.integer(count);
        }

        /// A command in a transaction may be followed by reads of the set. A feed learns of a new value from its
        /// generation.
        private boolean mayCut(Execution execution, Key key, long removed, long left) {
            Transaction transaction = execution.transaction();
            return removed > transaction.rules().limit(limits.inPlaceMax(), 1)
                    && execution.mayContinue()
                    && transaction.isUpgraded()
                    && !transaction.hasFeed(key)
                    && removed <= (long) CUT_TURNS_MAX * limits.rowsPerTurnMax()
                    && left > removed / LEFT_SHARE;
        }
    }

    /// Replaces the value of a key by a new sorted set.
    private record Storing(CommandLimits limits) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            ScoreRange range = RangeRequest.of(execution, 2, false).range();
            Key source = execution.key(2);
            var members = new RankWalk(source, range.from(), range.to());
            Filling<?> filling = RankRows.filling(execution.key(1), members);
            return Building.inPlaceOf(execution, limits, this, List.of(source), filling);
        }
    }

    /// The members of a sorted set from one rank to another.
    private record RankWalk(Key key, long from, long to) implements Walk<Scored> {
        @Override
        public Portion<Scored> next(Transaction transaction, int countMax) {
            if (from >= to) return new Portion<>(List.of(), null);
            var ranking = new Ranking(transaction, key, transaction.head(key));
            List<Scored> members = ranking.portion(from, to, countMax);
            long next = from + members.size();
            return new Portion<>(members, next < to ? new RankWalk(key, next, to) : null);
        }
    }
}
