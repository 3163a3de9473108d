package io.quorate.core.node;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.membership.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A shard's knowledge of its cluster. The first shard has it from the [Steward], the others from a [Briefing].
interface ClusterSight {
    Metadata metadata();

    /// True if the metadata contain every decision made before a moment of the process's monotonic clock.
    boolean hasAllUntil(long nanos);

    /// The leader of `system`.
    Optional<NodeId> controller();

    /// The epoch in which it leads.
    long controllerEpoch();

    /// The voters of `system`.
    List<NodeId> voters();

    /// The failure detector's verdict; empty for this node, and for a node that is no member.
    Optional<Verdict> verdict(NodeId node);

    /// The start number of a node's newest known process.
    long startOf(NodeId node);

    /// True if the port of that process refuses connections, and the process is suspected.
    boolean hasEnded(NodeId node);

    /// How far this node's clock is off, milliseconds, positive if it is ahead; empty if it is right.
    OptionalLong skewMillis();

    PeerClocks peerClocks();
}
