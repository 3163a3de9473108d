package io.quorate.core.command.list;

import io.quorate.core.collection.Sequence;
import io.quorate.core.collection.Walk;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.List;

/// The elements of a list from one index to another.
///
/// @param from the first index, below `to`
/// @param to the end, exclusive
record IndexWalk(Key key, long from, long to) implements Walk<byte[]> {
    @Override
    public Portion<byte[]> next(Transaction transaction, int countMax) {
        var sequence = new Sequence(transaction, key, transaction.head(key));
        List<byte[]> elements = sequence.portion(from, to, countMax);
        long next = from + elements.size();
        return new Portion<>(elements, next < to ? new IndexWalk(key, next, to) : null);
    }
}
