package io.quorate.core.node.host;

import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.QuorumMessage;
import java.util.OptionalLong;

/// The access of a copy without a leader to its node.
public interface LeaderlessPorts {
    ProcessId self();

    /// The partition's number in the commit log and in the store.
    int partition();

    /// Sends a message to the partition's copy on another node at the end of this turn. It may be lost.
    void send(NodeId to, QuorumMessage message);

    /// As [#send], for a message that nobody waits for: it may leave a little later.
    default void sendPatiently(NodeId to, QuorumMessage message) {
        send(to, message);
    }

    /// False if a node is known to be down.
    boolean isReachable(NodeId node);

    /// True for a node that leaves the cluster and has not been heard for long.
    boolean isGone(NodeId node);

    Distances distances();

    /// The times and bounds of the replica.
    QuorumConfig config();

    /// How far this node's clock is off, milliseconds; empty if it is right, as far as is known.
    OptionalLong skewMillis();

    /// Includes the partition in the current turn, whose end writes the commit log.
    void touch();
}
