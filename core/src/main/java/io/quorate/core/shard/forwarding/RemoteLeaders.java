package io.quorate.core.shard.forwarding;

import io.quorate.core.identity.NodeId;
import java.util.Optional;

/// Access to the other nodes of a cluster, for requests whose partitions they lead.
public interface RemoteLeaders {
    /// No other nodes: requests are neither forwarded nor redirected.
    RemoteLeaders NONE = new RemoteLeaders() {
        @Override
        public Optional<Route> open() {
            return Optional.empty();
        }

        @Override
        public Optional<String> addressOfLeader(int partition, boolean isTls) {
            return Optional.empty();
        }
    };

    /// Opens a route for the requests of one connection; empty if there is none.
    Optional<Route> open();

    /// The newest epoch of a partition that this node has heard of; 0 if there is none.
    default long epochOf(int partition) {
        return 0;
    }

    /// True if a partition has a leader that does not seem to have failed.
    default boolean isLeaderHeard(int partition) {
        return true;
    }

    /// The node whose copy gets the forwarded reads that may be stale; empty if the leader gets them.
    default Optional<NodeId> nodeOfNearerCopy(int partition) {
        return Optional.empty();
    }

    /// The tables that have too few living replicas, and the ways out; empty if there are none.
    default Optional<String> outage() {
        return Optional.empty();
    }

    /// The leader of a partition as `host:port`, for clients that keep a map of the cluster; empty if unknown,
    /// or if the leader has no port for them.
    ///
    /// @param isTls whether the client speaks TLS
    Optional<String> addressOfLeader(int partition, boolean isTls);
}
