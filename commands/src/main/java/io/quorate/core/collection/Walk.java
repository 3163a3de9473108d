package io.quorate.core.collection;

import io.quorate.core.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The elements from which a collection is built, read in portions.
///
/// Immutable: when a transaction is dropped and repeated, it reads the same portion again.
public interface Walk<E> {
    /// A portion of the elements.
    ///
    /// @param rest the elements behind them; null at the end
    record Portion<E>(List<E> elements, @Nullable Walk<E> rest) {}

    /// Reads the next portion.
    ///
    /// @param countMax number of elements that may be read, at least 1; slightly more are possible, and fewer if
    ///     they
    ///     are large
    Portion<E> next(Transaction transaction, int countMax);

    /// See [Making#keptBytes].
    default long keptBytes() {
        return 0;
    }

    /// A walk over these elements, followed by others.
    default Walk<E> then(Walk<E> others) {
        return (transaction, countMax) -> {
            Portion<E> portion = next(transaction, countMax);
            Walk<E> rest = portion.rest();
            return new Portion<>(portion.elements(), rest == null ? others : rest.then(others));
        };
    }

    /// Elements that are in memory.
    static Walk<byte[]> of(List<byte[]> elements) {
        return (_, countMax) -> {
            int taken = 0;
            for (long bytes = 0; taken < Math.min(countMax, elements.size()) && bytes < Extent.PORTION_BYTES; taken++) {
                bytes += elements.get(taken).length;
            }
            List<byte[]> left = elements.subList(taken, elements.size());
            return new Portion<>(elements.subList(0, taken), left.isEmpty() ? null : of(left));
        };
    }
}
