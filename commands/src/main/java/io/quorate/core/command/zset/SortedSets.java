package io.quorate.core.command.zset;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Bound;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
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
import io.quorate.core.command.OptionWords;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.CountedKeys;
import io.quorate.core.command.element.ElementCursor;
import io.quorate.core.command.element.RandomPicks;
import io.quorate.core.command.number.RealText;
import io.quorate.core.command.number.Scores;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sorted sets: single members with scores, added, removed and read. Ranges are in [SortedSetRanges].
public final class SortedSets {
    private SortedSets() {}

    static Command.Declaration named(String name) {
        return Command.named(name)
                .group("sorted-set")
                .categories(Command.Category.SORTEDSET)
                .collection(Head.SORTED_SET);
    }

    static List<Command> writing() {
        return List.of(
                named("zadd")
                        .arity(-4)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .since("1.2.0")
                        .complexity("O(log(N)) for each member, where N is the size of the sorted set")
                        .summary("Adds members with scores, or updates their scores; returns how many members are new.")
                        .syntax("key [NX | XX] [GT | LT] [CH] [INCR] score member [score member ...]")
                        .examples(
                                "%zset %number %value",
                                "%zset %number %member", "%zset GT CH %number %member", "%lex 0 %value")
                        .announces(Events.of(SortedSets::announceAdd))
                        .leaderless(Way.CHANGE_NAMED)
                        .elements(ElementNames.from(3, 2))
                        .options(OptionWords.leading(2, List.of("NX", "XX", "GT", "LT"), List.of("CH", "INCR")))
                        .does(run -> new ScoreUpdate(run).carryOut()),
                named("zincrby")
                        .arity(4)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, UPDATE))
                        .since("1.2.0")
                        .complexity("O(log(N)) where N is the size of the sorted set")
                        .summary("Increments the score of a member; a member that does not exist counts as 0.")
                        .syntax("key increment member")
                        .examples("%zset %count %member")
                        .announces(Events.ifWritten(KeyEvents.Type.SORTED_SET, "zincr"))
                        .leaderless(Way.INCREMENT_NAMED)
                        .elements(ElementNames.one(3))
                        .does(SortedSets::increment),
                named("zrem")
                        .arity(-3)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .since("1.2.0")
                        .complexity("O(M*log(N)) where N is the size of the sorted set and M that of what is removed")
                        .summary("Removes members from a sorted set and returns how many existed.")
                        .syntax("key member [member ...]")
                        .examples("%zset %member")
                        .announces(Events.ifResult(KeyEvents.Type.SORTED_SET, "zrem"))
                        .leaderless(Way.CHANGE_NAMED)
                        .elements(ElementNames.from(2, 1))
                        .does(SortedSets::remove),
                named("zmpop")
                        .arity(-4)
                        .flags(WRITE, MOVABLEKEYS)
                        .keys(KeyRange.counted(1, RW, ACCESS, DELETE))
                        .since("7.0.0")
                        .complexity("O(K)+O(M*log(N)) where K is the number of keys, N the size of the sorted set and M"
                                + " that of what is taken")
                        .summary("Removes members from one end of the first sorted set that is not empty, and returns"
                                + " them with its key.")
                        .syntax("numkeys key [key ...] <MIN | MAX> [COUNT count]")
                        .examples("2 %zset %zset MIN COUNT %count")
                        .announces(Events.of(SortedSets::announcePopFirst))
                        .needsLeader(Reason.SEVERAL)
                        .does(run -> popFirst(run, 1)),
                pop("zpopmin", true),
                pop("zpopmax", false));
    }

    private static Command pop(String name, boolean isLowest) {
        return named(name)
                .arity(-2)
                .flags(WRITE, FAST)
                .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                .since("5.0.0")
                .complexity("O(M*log(N)) where N is the size of the sorted set and M that of what is taken")
                .summary("Removes the members with the " + (isLowest ? "lowest" : "highest")
                        + " scores from a sorted set and returns them.")
                .syntax("key [count]")
                .examples("%zset", "%zset %count")
                .announces(Events.ifResult(KeyEvents.Type.SORTED_SET, name))
                .needsLeader(Reason.NEWEST)
                .does(run -> pop(run, isLowest));
    }

    static List<Command> reading() {
        return List.of(
                named("zcard")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .since("1.2.0")
                        .summary("Returns the number of members of a sorted set.")
                        .syntax("key")
                        .examples("%zset")
                        .leaderless(Way.COUNT)
                        .does(run -> Reply.integer(read(run, 1).count())),
                named("zscore")
                        .arity(3)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("1.2.0")
                        .summary("Returns the score of a member.")
                        .syntax("key member")
                        .examples("%zset %member")
                        .leaderless(Way.READ_NAMED)
                        .elements(ElementNames.one(2))
                        .does(run -> reply(read(run, 1).score(run.argument(2)))),
                named("zmscore")
                        .arity(-3)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("6.2.0")
                        .complexity("O(N) where N is the number of members being requested")
                        .summary("Returns the scores of several members.")
                        .syntax("key member [member ...]")
                        .examples("%zset %member %member")
                        .leaderless(Way.READ_NAMED)
                        .elements(ElementNames.from(2, 1))
                        .does(SortedSets::scores),
                rank("zrank", "Returns the rank of a member, counted from 0 at the lowest score.")
                        .examples("%zset %member")
                        .leaderless(Way.RANK)
                        .elements(ElementNames.one(2))
                        .does(run -> rank(run, false)),
                rank("zrevrank", "Returns the rank of a member, counted from 0 at the highest score.")
                        .examples("%zset %member", "%zset %member WITHSCORE")
                        .leaderless(Way.REVERSE_RANK)
                        .elements(ElementNames.one(2))
                        .does(run -> rank(run, true)),
                named("zrandmember")
                        .arity(-2)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .since("6.2.0")
                        .complexity("O(N) where N is the number of members returned")
                        .summary("Returns random members: distinct ones, or with repetition if the count is negative.")
                        .syntax("key [count [WITHSCORES]]")
                        .examples("%zset", "%zset %count WITHSCORES", "%zset -%count")
                        .leaderless(Way.PICK)
                        .does(SortedSets::random),
                named("zscan")
                        .arity(-3)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .since("2.8.0")
                        .complexity("O(1) for every call; O(N) for a complete iteration over N members")
                        .summary("Returns some members with their scores, and a cursor to continue with; 0 begins and"
                                + " ends.")
                        .syntax("key cursor [MATCH pattern] [COUNT count]")
                        .examples("%zset 0 COUNT 100")
                        .leaderless(Way.SCAN)
                        .does(SortedSets::scan));
    }

    private static Command.Declaration rank(String name, String summary) {
        return named(name)
                .arity(-3)
                .flags(READONLY, FAST)
                .keys(KeyRange.one(1, RO, ACCESS))
                .since("2.0.0")
                .complexity("O(log(N)) where N is the size of the sorted set")
                .summary(summary)
                .syntax("key member [WITHSCORE]");
    }

    // ---- Writing ----

    static Ranking toWrite(Execution execution, Key key) {
        return new Ranking(execution.transaction(), key, execution.head(key, Head.SORTED_SET));
    }

    private static Reply increment(Execution execution) {
        double increment = Scores.of(execution, 2);
        Ranking ranking = toWrite(execution, execution.key(1));
        Double former = ranking.score(execution.argument(3));
        double score = former == null ? increment : former + increment;
        if (Double.isNaN(score)) throw new Refusal(ScoreUpdate.NOT_A_NUMBER);
        ranking.put(execution.argument(3), former, score);
        ranking.save();
        return new Reply.Real(score);
    }

    private static Reply remove(Execution execution) {
        Ranking ranking = toWrite(execution, execution.key(1));
        List<byte[]> members = Arrays.asList(execution.arguments()).subList(2, execution.count());
        long count = ranking.removeAll(members);
        ranking.save();
        return Reply.integer(count);
    }

    private static Reply pop(Execution execution, boolean isLowest) {
        if (execution.count() > 3) throw new Refusal(Errors.SYNTAX);
        boolean isCounted = execution.count() == 3;
        long count = isCounted ? Numbers.positive(execution, 2) : 1;
        List<Scored> popped = take(toWrite(execution, execution.key(1)), isLowest, count);
        List<Reply> flat = flat(popped, true);
        return isCounted ? new Reply.Couples(flat) : Reply.array(flat);
    }

    /// Removes members from the first sorted set that is not empty.
    ///
    /// @param countPlace index of the number of keys, which the keys follow
    /// @return the key and the members; [Reply#NULL_ARRAY] if all sorted sets are empty
    static Reply popFirst(Execution execution, int countPlace) {
        CountedKeys keys = CountedKeys.at(execution, countPlace, Errors.SYNTAX);
        int place = keys.end();
        boolean isLowest = place < execution.count() && execution.says(place, "MIN");
        if (!isLowest && (place == execution.count() || !execution.says(place, "MAX"))) {
            throw new Refusal(Errors.SYNTAX);
        }
        long count = keys.count(place + 1);
        for (int at = countPlace + 1; at < keys.end(); at++) {
            Ranking ranking = toWrite(execution, execution.key(at));
            if (ranking.count() == 0) continue;
            List<Reply> popped = new ArrayList<>();
            for (Scored scored : take(ranking, isLowest, count)) popped.add(Reply.array(flat(List.of(scored), true)));
            return Reply.array(List.of(Reply.bulk(execution.argument(at)), Reply.array(popped)));
        }
        return Reply.NULL_ARRAY;
    }

    /// Removes members from one end, the outermost first.
    static List<Scored> take(Ranking ranking, boolean isLowest, long count) {
        long size = ranking.count();
        long taken = Math.min(count, size);
        List<Scored> popped = isLowest
                ? ranking.take(0, taken)
                : ranking.take(size - taken, size).reversed();
        ranking.save();
        return popped;
    }

    // ---- Reading ----

    /// The sorted set at a key that the client reads; empty if there is none.
    public static Ranking read(Execution execution, int place) {
        Key key = execution.key(place);
        return new Ranking(execution.transaction(), key, execution.read(key, Head.SORTED_SET));
    }

    private static Reply reply(@Nullable Double score) {
        return score == null ? Reply.NULL : new Reply.Real(score);
    }

    private static Reply scores(Execution execution) {
        Ranking ranking = read(execution, 1);
        List<byte[]> members = Arrays.asList(execution.arguments()).subList(2, execution.count());
        List<Reply> scores = new ArrayList<>(members.size());
        for (Double score : ranking.scores(members)) scores.add(reply(score));
        return Reply.array(scores);
    }

    private static Reply rank(Execution execution, boolean isReversed) {
        if (execution.count() > 4) throw new Refusal(Errors.wrongArity(isReversed ? "zrevrank" : "zrank"));
        boolean withScore = execution.count() == 4;
        if (withScore && !execution.says(3, "WITHSCORE")) throw new Refusal(Errors.SYNTAX);
        Ranking ranking = read(execution, 1);
        byte[] member = execution.argument(2);
        Double score = ranking.score(member);
        if (score == null) return withScore ? Reply.NULL_ARRAY : Reply.NULL;
        long below = ranking.countBelow(Bound.before(new Scored(member, score)));
        Reply rank = Reply.integer(isReversed ? ranking.count() - 1 - below : below);
        return withScore ? Reply.array(List.of(rank, new Reply.Real(score))) : rank;
    }

    private static Reply random(Execution execution) {
        if (execution.count() == 2) {
            Ranking ranking = read(execution, 1);
            if (ranking.count() == 0) return Reply.NULL;
            return Reply.bulk(any(execution, ranking).member());
        }
        long count = execution.integer(2);
        boolean withScores = execution.count() == 4 && execution.says(3, "WITHSCORES");
        if (execution.count() > 4 || execution.count() == 4 && !withScores) throw new Refusal(Errors.SYNTAX);
        return reply(picked(execution, read(execution, 1), count), withScores);
    }

    private static Scored any(Execution execution, Ranking ranking) {
        long rank = Long.remainderUnsigned(execution.random(), ranking.count());
        return ranking.range(rank, rank + 1).getFirst();
    }

    private static List<Scored> picked(Execution execution, Ranking ranking, long count) {
        if (count == 0 || ranking.count() == 0) return List.of();
        List<Scored> picked = new ArrayList<>();
        if (count < 0) {
            for (int left = RandomPicks.repeated(count); left > 0; left--) picked.add(any(execution, ranking));
            return picked;
        }
        if (count < ranking.count() / RandomPicks.FEW_OF_ALL) {
            SortedSet<Scored> some = new TreeSet<>();
            while (some.size() < count) some.add(any(execution, ranking));
            return List.copyOf(some);
        }
        List<Scored> all = ranking.range(0, ranking.count());
        if (count >= all.size()) return all;
        for (int index : RandomPicks.distinct(execution, count, all.size())) picked.add(all.get(index));
        return picked;
    }

    private static Reply scan(Execution execution) {
        ElementCursor cursor = ElementCursor.at(execution, 2);
        Key key = execution.key(1);
        Head head = execution.read(key, Head.SORTED_SET);
        if (head == null) return ElementCursor.nothing();
        cursor.readOptions(execution, Head.SORTED_SET);
        Ranking.Portion portion = new Ranking(execution.transaction(), key, head).from(cursor.place(), cursor.count());
        List<byte[]> found = new ArrayList<>();
        for (Scored scored : portion.members()) {
            if (!cursor.matches(scored.member())) continue;
            found.add(scored.member());
            found.add(RealText.bytes(scored.score())); // a bulk string, also in RESP3
        }
        return ElementCursor.reply(portion.next(), found);
    }

    /// Members with or without their scores.
    static Reply reply(List<Scored> members, boolean withScores) {
        return withScores ? new Reply.Couples(flat(members, true)) : Reply.array(flat(members, false));
    }

    private static List<Reply> flat(List<Scored> members, boolean withScores) {
        Scored[] all = members.toArray(Scored[]::new);
        long bytes = 0;
        for (Scored scored : all) bytes += scored.member().length;
        int shift = withScores ? 1 : 0;
        return new LazyReplies(all.length << shift, bytes, index -> {
            Scored scored = all[index >> shift];
            return (index & shift) == 0 ? Reply.bulk(scored.member()) : new Reply.Real(scored.score());
        });
    }

    // ---- Keyspace events ----

    private static void announceAdd(Announcer run) {
        if (run.hasWritten()) run.announce(KeyEvents.Type.SORTED_SET, run.hasOption("INCR", 2) ? "zincr" : "zadd", 1);
    }

    /// The event of `ZMPOP` and `BZMPOP`.
    static void announcePopFirst(Announcer run) {
        run.announcePopped(KeyEvents.Type.SORTED_SET, run.hasOption("MIN", 2) ? "zpopmin" : "zpopmax");
    }
}
