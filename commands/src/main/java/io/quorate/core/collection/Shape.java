package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Adds elements to a collection that is being built, by its type.
public interface Shape<E> {
    /// Adds elements that the collection does not have yet.
    ///
    /// @param key in whose slot the rows lie
    /// @param made the collection so far; null without elements
    /// @param more at least one
    Head with(Transaction transaction, Key key, @Nullable Head made, List<E> more);

    /// The work that follows when all elements are added; null if there is none.
    default @Nullable Making finishing(Key key, Head made) {
        return null;
    }
}
