package io.quorate.core.node.host;

import io.quorate.core.control.metadata.Seating;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import java.util.Optional;
import java.util.function.Consumer;

/// A copy in a partition without a leader. The control plane names the replica sets and nothing else, so such a
/// partition serves requests without it.
public interface LeaderlessCopy extends Hosted {
    /// Creates the copies of a node.
    @FunctionalInterface
    interface Maker {
        /// Creates a copy, which takes part once it is [recovered][#recovered()] and [seated][#seated].
        LeaderlessCopy make(LeaderlessPorts ports);
    }

    /// Learns the replica sets, which contain this node or name it as absent. They may be older than the copy.
    void seated(Seating seating);

    /// Drops the rows, because this node is in no replica set any more, or the partition has ended. May be repeated.
    void dismiss();

    /// The rows for a backup. Each is as it is when it is read, with every write that was acknowledged before.
    ///
    /// @return empty if this copy serves no requests now
    Optional<OrderedStore.View> view();

    /// Reads some of the values that this copy has thrown away.
    ///
    /// @param from where the last part has ended; empty at the beginning
    /// @param then not called if the copy is dropped
    void discards(Optional<RowKey> from, Consumer<DiscardPart> then);

    /// Ends the copy of a partition that has ended, once the commit log has nothing of it any more.
    ///
    /// @return false if it has to be called again later
    boolean isEnded();
}
