package io.quorate.core.command.zset;

import io.quorate.core.collection.Members;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Walk;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The union, intersection or difference of sorted sets, each member once and with its combined score. Sets are
/// allowed, too: their members have the score 1.
///
/// @param weights factors for the scores of each source; empty if all are 1
/// @param sources keys of sorted sets or sets, or keys that do not exist
/// @param index index of the source that is walked through
/// @param place place within that source
record ScoredSelection(Kind kind, Aggregate aggregate, double[] weights, List<Key> sources, int index, long place)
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
    private record Source(
            BiFunction<Long, Integer, Ranking.Portion> from,
            Consumer<List<byte[]>> require,
            Function<byte[], @Nullable Double> score) {
        static Source of(Transaction transaction, Key key) {
            Head head = transaction.head(key);
            if (head == null || head.type() != Head.SET) {
                var ranking = new Ranking(transaction, key, head);
                return new Source(ranking::from, ranking::require, ranking::score);
            }
            var set = new Members(transaction, key, Head.SET, head);
            return new Source(
                    (place, countMax) -> withScores(set.from(place, countMax)),
                    set::require,
                    member -> set.has(member) ? 1.0 : null);
        }

        private static Ranking.Portion withScores(Members.Portion portion) {
            List<Scored> scored = portion.members().stream()
                    .map(member -> new Scored(member.name(), 1))
                    .toList();
            return new Ranking.Portion(scored, portion.next());
        }
    }

    @Override
    public Portion<Scored> next(Transaction transaction, int countMax) {
        List<Source> all =
                sources.stream().map(key -> Source.of(transaction, key)).toList();
        Ranking.Portion portion = all.get(index).from.apply(place, countMax);
        List<byte[]> members = portion.members().stream().map(Scored::member).toList();
        for (int i = 0; i < all.size(); i++) if (i != index) all.get(i).require.accept(members);
        List<Scored> selected = new ArrayList<>(members.size());
        for (Scored scored : portion.members()) {
            Double score = score(all, scored);
            if (score != null) selected.add(new Scored(scored.member(), score));
        }
        if (portion.next() != 0) return new Portion<>(selected, at(index, portion.next()));
        boolean isLast = kind != Kind.UNION || index + 1 == sources.size();
        return new Portion<>(selected, isLast ? null : at(index + 1, 0));
    }

    /// The sources whose members are all read.
    List<Key> walked() {
        return kind == Kind.UNION ? sources : sources.subList(0, 1);
    }

    private ScoredSelection at(int newIndex, long newPlace) {
        return new ScoredSelection(kind, aggregate, weights, sources, newIndex, newPlace);
    }

    /// The combined score of a member; null if the member is not selected, or was returned with an earlier source.
    ///
    /// @param scored the member with its score in the source that is walked through
    private @Nullable Double score(List<Source> all, Scored scored) {
        double sum = 0;
        boolean isMet = false;
        for (int i = 0; i < all.size(); i++) {
            Double score = i == index
                    ? Double.valueOf(scored.score())
                    : all.get(i).score.apply(scored.member());
            boolean isLeftOut = switch (kind) {
                case UNION -> score != null && i < index;
                case INTER -> score == null;
                case DIFF -> score != null && i > 0;
            };
            if (isLeftOut) return null;
            if (score == null) continue;
            double weighted = weighted(score, i);
            sum = isMet ? aggregate.of(sum, weighted) : weighted;
            isMet = true;
        }
        return sum;
    }

    private double weighted(double score, int source) {
        double weighted = weights.length == 0 ? score : weights[source] * score;
        return Double.isNaN(weighted) ? 0 : weighted; // infinity times 0
    }
}
