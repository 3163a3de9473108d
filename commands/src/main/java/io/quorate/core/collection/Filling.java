package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import org.jspecify.annotations.Nullable;

/// Builds a collection from the elements of a [Walk], which are all different.
///
/// @param key in whose slot the rows lie
/// @param made the collection so far; null without elements
public record Filling<E>(Key key, Shape<E> shape, @Nullable Head made, Walk<E> walk) implements Making {
    public static <E> Filling<E> of(Key key, Shape<E> shape, Walk<E> walk) {
        return new Filling<>(key, shape, null, walk);
    }

    @Override
    public Progress next(Transaction transaction, int countMax) {
        Walk.Portion<E> portion = walk.next(transaction, countMax);
        Head grown = portion.elements().isEmpty() ? made : shape.with(transaction, key, made, portion.elements());
        Walk<E> rest = portion.rest();
        if (rest != null) return new Progress(grown, new Filling<>(key, shape, grown, rest));
        return new Progress(grown, grown == null ? null : shape.finishing(key, grown));
    }

    @Override
    public long keptBytes() {
        return walk.keptBytes();
    }
}
