package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import java.util.List;

/// The controller's decisions.
///
/// @param changes changes to append to the log of `system`, in this order
/// @param handOvers requests to leaders, whose reports tell when the successor is ready
public record Decisions(List<Change> changes, List<HandOver> handOvers) {
    public Decisions {
        changes = List.copyOf(changes);
        handOvers = List.copyOf(handOvers);
    }

    /// Asks the leader of an epoch to prepare a replica to take over without refusing any write. The replica may be
    /// the leader's own, for its next epoch with another replica set.
    public record HandOver(PartitionId partition, long epoch, NodeId successor) {}
}
