package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;

/// Builds the [RankIndex] of a sorted set that has all its members.
///
/// @param made the sorted set, with a row for each member
record RankCounting(Key key, Head made, RankIndex.Counted counted) implements Making {
    @Override
    public Progress next(Transaction transaction, int countMax) {
        int portion = Extent.of(made).portion(countMax);
        RankIndex.Counted more = new Ranking(transaction, key, made).index().count(counted, portion);
        return new Progress(made, more == null ? null : new RankCounting(key, made, more));
    }
}
