package io.quorate.core.node;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.MembershipMessage.Heartbeat;
import io.quorate.core.membership.MembershipMessage.Stamps;
import io.quorate.core.membership.Row;
import java.util.List;
import java.util.Optional;

/// A node's recent heartbeat, for another thread to send again while the node's own thread is busy.
///
/// @param own the nodes that this node heard at the time
/// @param madeNanos the node's monotonic clock at the time
public record Pulse(Row own, long madeNanos) {
    /// Time between two heartbeats, nanoseconds.
    public static final long INTERVAL_NANOS = 100_000_000;

    /// The nodes that expect the heartbeat.
    public List<NodeId> peers() {
        return own.opinions().stream().map(Row.Opinion::subject).toList();
    }

    /// The heartbeat with current times, in a frame.
    ///
    /// @param nowNanos the node's monotonic clock
    /// @param wallMicros the node's wall clock, microseconds since 1970
    public byte[] frame(long nowNanos, long wallMicros) {
        return Node.frame(new Heartbeat(new Stamps(nowNanos, wallMicros, Optional.empty()), own, List.of()));
    }
}
