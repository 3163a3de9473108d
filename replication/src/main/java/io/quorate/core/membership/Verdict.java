package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import java.util.List;

/// A node's verdict on a peer, for the controller and for people.
///
/// @param node the peer
/// @param incarnation the peer's newest known incarnation
/// @param sight how the peer is known to be alive; [Sight#SUSPECT] if it is not
/// @param phi improbability of its silence towards this node, as `-log10` of the probability; at least 0
/// @param sinceNanos when the verdict last changed, on this node's monotonic clock
/// @param heardBy nodes that hear the peer themselves, in the order of nodes: this one, and others that are not
///     suspected and said so in their newest known row
public record Verdict(
        NodeId node, Incarnation incarnation, Sight sight, double phi, long sinceNanos, List<NodeId> heardBy) {
    /// True if the node is believed to be alive.
    public boolean isAlive() {
        return sight != Sight.SUSPECT;
    }
}
