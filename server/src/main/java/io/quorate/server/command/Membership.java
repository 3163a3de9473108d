package io.quorate.server.command;

import io.quorate.core.clocks.ClockTable;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.partition.GatherMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The cluster that a node belongs to, for the `NODE` commands. On the shard's thread.
public interface Membership {
    /// The cluster as this node sees it, in JSON.
    String report();

    /// The reply to `NODE LAYOUT`.
    byte[] layout();

    /// The name of a node, or its identity if the node is unknown.
    String nameOf(NodeId node);

    /// Collects the measurements that the nodes have of each other's clocks.
    ///
    /// @param then receives them, never inside the call
    void compareClocks(Consumer<ClockTable> then);

    /// The clocks of the other nodes, as this node has heard them lately.
    PeerClocks peerClocks();

    /// Adds a source of alarms about time to [#report()].
    void reportAlso(Supplier<List<String>> alarms);

    /// The `repair-after` that holds; zero for never.
    Duration repairAfter();

    /// The id of this node.
    NodeId self();

    /// The weight that this node has in the metadata; empty until it has joined.
    Optional<Integer> weight();

    /// The `gather` that holds.
    GatherMode gatherMode();

    /// The stored keys that the settings of the other running nodes name, with their values. Empty until this node has
    /// current metadata, and has heard or suspects each member. To be asked a few times a second until then.
    Optional<Map<String, String>> settingsOfOthers();

    /// True once this node knows all that the cluster had decided when the node started.
    boolean knowsMetadataOfStart();

    /// Changes the members or their settings, or rewinds the time.
    ///
    /// @param then receives the outcome
    void rearrange(Rearrangement wish, Consumer<MemberRequests.Outcome> then);
}
