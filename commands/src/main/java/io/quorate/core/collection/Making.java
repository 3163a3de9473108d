package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Transaction;
import org.jspecify.annotations.Nullable;

/// The remaining work to build a collection that no key names yet. Immutable, like a [Walk].
public interface Making {
    /// The state after a step.
    ///
    /// @param made the collection so far; null without elements
    /// @param rest the remaining work; null when complete
    record Progress(@Nullable Head made, @Nullable Making rest) {}

    /// Does the next step.
    ///
    /// @param countMax number of elements that may be read, at least 1
    Progress next(Transaction transaction, int countMax);

    /// The memory that the steps so far have filled, in bytes.
    default long keptBytes() {
        return 0;
    }

    /// The result of this work, given that of the same work on keys with other deadlines.
    default Head resultLike(Head made) {
        return made;
    }
}
