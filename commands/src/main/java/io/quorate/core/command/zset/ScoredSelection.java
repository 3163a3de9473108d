package io.quorate.core.command.zset;

import io.quorate.core.collection.Amending;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.Members;
import io.quorate.core.collection.RankRows;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Traits;
import io.quorate.core.collection.Walk;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The union, intersection or difference of sorted sets, each member once and with its combined score. Sets are
/// allowed, too: their members have the score 1.
///
/// @param weights factors for the scores of each source; empty if all are 1
/// @param sources keys of sorted sets or sets, or keys that do not exist
/// @param copied index of a source whose members a union leaves out unless another source has them; or -1
/// @param index index of the source that is walked through
/// @param place place within that source
record ScoredSelection(
        Kind kind, Aggregate aggregate, double[] weights, List<Key> sources, int copied, int index, long place)
        implements Walk<Scored> {
    /// How several sorted sets are combined.
    enum Kind {
        UNION,
        INTER,
        DIFF
    }

    /// How the scores that a member has in several sources are combined.
    enum Aggregate {
        SUM,
        MIN,
        MAX;

        double of(double one, double other) {
            return switch (this) {
                // As in Redis, infinity minus infinity is 0 here.
                case SUM -> Double.isNaN(one + other) ? 0 : one + other;
                case MIN -> Math.min(one, other);
                case MAX -> Math.max(one, other);
            };
        }
    }

    /// A source of members: a sorted set or a set.
    ///
    /// @param from as [Ranking#from]
    /// @param scores as [Ranking#scores]
    private record Source(
            long count,
            BiFunction<Long, Integer, Ranking.Portion> from,
            Function<List<byte[]>, @Nullable Double[]> scores) {
        static Source of(Transaction transaction, Key key) {
            Head head = transaction.head(key);
            if (head == null || head.type() != Head.SET) {
                var ranking = new Ranking(transaction, key, head);
                return new Source(ranking.count(), ranking::from, ranking::scores);
            }
            var set = new Members(transaction, key, Head.SET, head);
            return new Source(
                    set.count(),
                    (place, countMax) -> withScores(set.from(place, countMax)),
                    members -> ones(set.getAll(members)));
        }

        private static @Nullable Double[] ones(byte[] @Nullable [] values) {
            var scores = new @Nullable Double[values.length];
            for (int i = 0; i < values.length; i++) if (values[i] != null) scores[i] = 1.0;
            return scores;
        }

        private static Ranking.Portion withScores(Members.Portion portion) {
            List<Scored> scored = portion.members().stream()
                    .map(member -> new Scored(member.name(), 1))
                    .toList();
            return new Ranking.Portion(scored, portion.next());
        }
    }

    /// An intersection walks through the smallest source, so that its cost does not grow with the others.
    static ScoredSelection of(
            Transaction transaction, Kind kind, Aggregate aggregate, double[] weights, List<Key> sources) {
        int smallest = 0;
        long smallestCount = Long.MAX_VALUE;
        for (int i = 0; kind == Kind.INTER && i < sources.size(); i++) {
            long count = Source.of(transaction, sources.get(i)).count();
            if (count < smallestCount) smallest = i;
            smallestCount = Math.min(count, smallestCount);
        }
        return new ScoredSelection(kind, aggregate, weights, sources, -1, smallest, 0);
    }

    @Override
    public Portion<Scored> next(Transaction transaction, int countMax) {
        Ranking.Portion portion =
                Source.of(transaction, sources.get(index)).from.apply(place, countMax);
        List<Scored> selected = selected(transaction, portion.members());
        if (portion.next() != 0) return new Portion<>(selected, at(index, portion.next()));
        return new Portion<>(selected, kind == Kind.UNION ? fromSource(index + 1) : null);
    }

    private @Nullable ScoredSelection fromSource(int first) {
        int next = first == copied ? first + 1 : first;
        return next < sources.size() ? at(next, 0) : null;
    }

    /// The work of storing the members under a key. It copies a source that makes up nearly all of the result.
    Making making(Transaction transaction, Key destination) {
        boolean mayCopy = kind != Kind.INTER
                && !transaction.spansPartitions()
                && !transaction.hasFeed(destination)
                && sources.stream()
                        .map(transaction::head)
                        .allMatch(head -> head == null || !Traits.have(head, Traits.LONG));
        if (!mayCopy) return RankRows.filling(destination, this);
        long[] counts = sources.stream()
                .mapToLong(key -> Source.of(transaction, key).count())
                .toArray();
        int large = 0;
        for (int i = 1; kind == Kind.UNION && i < counts.length; i++) if (counts[i] > counts[large]) large = i;
        Key key = sources.get(large);
        Head head = transaction.head(key);
        if (head == null
                || weighted(1, large) != 1
                || !Amending.pays(head, Arrays.stream(counts).sum() - counts[large]))
            return RankRows.filling(destination, this);
        ScoredSelection changes = kind == Kind.UNION
                ? new ScoredSelection(kind, aggregate, weights, sources, large, 0, 0)
                : new ScoredSelection(Kind.UNION, aggregate, weights, sources.subList(1, sources.size()), -1, 0, 0);
        return Amending.of(key, head, destination, changes.fromSource(0), kind == Kind.DIFF);
    }

    /// The sources whose members are all read.
    List<Key> walked() {
        return kind == Kind.UNION ? sources : List.of(sources.get(index));
    }

    private ScoredSelection at(int newIndex, long newPlace) {
        return new ScoredSelection(kind, aggregate, weights, sources, copied, newIndex, newPlace);
    }

    /// The members that are selected, and were not returned with an earlier source, with their combined scores. Each
    /// source is asked only for the members that the ones before it have left.
    ///
    /// @param walked with their scores in the source that is walked through
    private List<Scored> selected(Transaction transaction, List<Scored> walked) {
        List<Scored> left = new ArrayList<>(walked);
        double[] sums = new double[left.size()];
        Arrays.fill(sums, Double.NaN); // no score so far
        for (int source = 0; source < sources.size() && !left.isEmpty(); source++) {
            @Nullable Double[] scores = source == index ? null : scores(transaction, source, left);
            int keptCount = 0;
            for (int i = 0; i < left.size(); i++) {
                Double other = scores == null ? null : scores[i];
                boolean isThere = scores == null || other != null;
                boolean isLeftOut = switch (kind) {
                    case UNION -> isThere && source < index && source != copied;
                    case INTER -> !isThere;
                    case DIFF -> isThere && source > 0;
                };
                if (isLeftOut) continue;
                double sum = sums[i];
                if (isThere) {
                    double score = weighted(other == null ? left.get(i).score() : other, source);
                    sum = Double.isNaN(sum) ? score : aggregate.of(sum, score);
                }
                sums[keptCount] = sum;
                left.set(keptCount++, left.get(i));
            }
            left.subList(keptCount, left.size()).clear();
        }
        for (int i = 0; i < left.size(); i++) left.set(i, new Scored(left.get(i).member(), sums[i]));
        return left;
    }

    private @Nullable Double[] scores(Transaction transaction, int source, List<Scored> members) {
        List<byte[]> names = new ArrayList<>(members.size());
        for (Scored each : members) names.add(each.member());
        return Source.of(transaction, sources.get(source)).scores.apply(names);
    }

    private double weighted(double score, int source) {
        double weighted = weights.length == 0 ? score : weights[source] * score;
        return Double.isNaN(weighted) ? 0 : weighted; // infinity times 0
    }
}
