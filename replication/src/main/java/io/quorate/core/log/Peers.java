package io.quorate.core.log;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;

/// Sends messages to the replicas on other nodes. The messages of one turn leave together; each may be lost.
@FunctionalInterface
public interface Peers {
    /// The interval at which a replica is to [tick][Replica#tick()]: a few round trips within a region.
    long TICK_NANOS = 50_000_000;

    void send(NodeId node, Message message);

    default Distances distances() {
        return Distances.NONE;
    }

    /// False if the failure detector suspects a node.
    default boolean isReachable(NodeId node) {
        return true;
    }

    /// The room on the disk of a node, which may be this one.
    default DiskState diskOf(NodeId node) {
        return DiskState.ROOMY;
    }

    default Supply supplyOf(NodeId node) {
        return Supply.ALL;
    }

    /// The round trip to a node in ticks, rounded up; 0 if it is next door.
    default int ticksTo(NodeId node) {
        return (int) Math.ceilDiv(distances().nanosTo(node), TICK_NANOS);
    }
}
