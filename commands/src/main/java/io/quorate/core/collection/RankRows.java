package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of a sorted set that is being built. Members are gathered in runs, and each run is written twice: in the
/// order of the names' hashes, and in that of the scores. Rows in their order cost the cache and the store less.
///
/// @param source the members that are not gathered yet; null if there are none
/// @param due the rows of the last run that are not written yet
public record RankRows(@Nullable Walk<Scored> source, Run gathered, List<Row> due) implements Walk<RankRows.Row> {

    /// A run has the members of so many portions, which bounds the turn that sorts it.
    private static final int PORTIONS_IN_RUN = 64;

    /// Memory of a gathered member beside its name.
    private static final int MEMBER_BYTES = 80;

    /// Counts the ranks once the set has all its members.
    private static final Shape<Row> SHAPE = new Shape<>() {
        @Override
        public Head with(Transaction transaction, Key key, @Nullable Head made, List<Row> more) {
            var ranking = new Ranking(transaction, key, made);
            ranking.addUncounted(more);
            return ranking.head();
        }

        @Override
        public @Nullable Making finishing(Key key, Head made) {
            return made.generation() == Head.NO_GENERATION
                    ? null
                    : new RankCounting(key, made, RankIndex.Counted.NOTHING);
        }
    };

    /// A member's row by name, or its row in the order. The row by name is written first.
    record Row(Scored member, boolean isOfName) {}

    /// Gathered members. Immutable, because a piece may be repeated.
    ///
    /// @param bytes of all names
    private record Run(@Nullable Run before, List<Scored> portion, long count, long bytes) {
        static final Run EMPTY = new Run(null, List.of(), 0, 0);

        Run with(List<Scored> more) {
            long moreBytes = 0;
            for (Scored each : more) moreBytes += each.member().length;
            return more.isEmpty() ? this : new Run(this, more, count + more.size(), bytes + moreBytes);
        }

        List<Row> rows() {
            List<Scored> all = new ArrayList<>((int) count);
            for (Run each = this; each != null; each = each.before) all.addAll(each.portion);
            List<Row> rows = new ArrayList<>(2 * all.size());
            Presort.by(each -> Places.of(each.member()), all);
            for (Scored each : all) rows.add(new Row(each, true));
            Scored.sort(all);
            for (Scored each : all) rows.add(new Row(each, false));
            return rows;
        }
    }

    /// Builds a sorted set from members that are all different, and whose scores are not NaN.
    public static Filling<?> filling(Key key, Walk<Scored> members) {
        return Filling.of(key, SHAPE, new RankRows(members, Run.EMPTY, List.of()));
    }

    @Override
    public Portion<Row> next(Transaction transaction, int countMax) {
        if (source == null || !due.isEmpty()) return written(source, due, countMax);
        Portion<Scored> portion = source.next(transaction, countMax);
        Run run = gathered.with(portion.elements());
        boolean isFull = run.count / PORTIONS_IN_RUN >= countMax || run.bytes >= Extent.PORTION_BYTES / 2;
        return portion.rest() == null || isFull
                ? written(portion.rest(), run.rows(), countMax)
                : new Portion<>(List.of(), new RankRows(portion.rest(), run, due));
    }

    private static Portion<Row> written(@Nullable Walk<Scored> source, List<Row> rows, int countMax) {
        int count = (int) Math.min(rows.size(), 2L * countMax);
        List<Row> left = count == rows.size() ? List.of() : rows.subList(count, rows.size());
        return new Portion<>(
                rows.subList(0, count),
                source == null && left.isEmpty() ? null : new RankRows(source, Run.EMPTY, left));
    }

    @Override
    public long keptBytes() {
        return gathered.bytes + MEMBER_BYTES * (gathered.count + due.size());
    }
}
