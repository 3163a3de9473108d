package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.store.RowKey;
import java.util.SortedMap;
import java.util.SortedSet;

/// Takes the outcome of a client's operation.
///
/// @param <T> the result
public interface Answer<T> {
    /// @param replicas the replicas that have the write, or that were read
    void done(T result, SortedSet<NodeId> replicas);

    /// A write is done, but its result does not count what other replicas had: see [QuorumReplica#change].
    ///
    /// @param had rows of other replicas before the write; with it, if the question came twice
    default void differs(T result, SortedMap<RowKey, Cell> had, SortedSet<NodeId> replicas) {
        done(result, replicas);
    }

    /// Too few replicas have confirmed a write in time. It may be lost, or appear later.
    void uncertain(String why);

    /// Nothing was done.
    void refused(String why);
}
