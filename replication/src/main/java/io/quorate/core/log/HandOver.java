package io.quorate.core.log;

import io.quorate.core.identity.NodeId;

/// A leader's orderly way out of its reign, in which no request is refused: new requests are parked while earlier ones
/// are committed and answered, and the successor receives the rest of the log.
///
/// The successor may be the leader itself, if its next reign has another replica set.
final class HandOver {
    private final Replica replica;
    private final HeldReplies<?> held;
    private final NodeId successor;

    /// @throws IllegalStateException if the replica does not lead
    HandOver(Replica replica, HeldReplies<?> held, NodeId successor) {
        if (replica.reign() == null) throw new IllegalStateException("cannot hand over: this replica does not lead");
        this.replica = replica;
        this.held = held;
        this.successor = successor;
    }

    NodeId successor() {
        return successor;
    }

    /// Gives up this leader's leases, so that the successor can take over before they end. Not needed if the
    /// successor is this node.
    void giveUpLeases() {
        Reign reign = replica.reign();
        if (reign != null && !reign.assignment().leader().node().equals(successor)) reign.giveUpLeases();
    }

    /// True if the successor can take over now without any request being affected.
    boolean isReady() {
        Reign reign = replica.reign();
        return reign != null
                && held.isEmpty()
                && replica.log().committed() == replica.log().end().offset()
                && reign.assignment().replicas().contains(successor)
                && reign.hasAll(successor);
    }
}
