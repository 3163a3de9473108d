package io.quorate.core.route;

import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import java.util.Optional;

/// The leaders of the partitions, as far as this node knows.
public interface Leaders {
    /// The leader of a partition in an epoch.
    ///
    /// @param process the one that leads
    /// @param shardNumber its shard that has the partition
    record Leadership(ProcessId process, int shardNumber, long epoch) {
        /// The leader on a node's first shard.
        public Leadership(ProcessId process, long epoch) {
            this(process, ShardId.FIRST, epoch);
        }

        public ShardId shard() {
            return new ShardId(process.node(), shardNumber);
        }
    }

    /// The newest known leader of a partition; empty if none is known.
    ///
    /// @param partition number in the commit log
    Optional<Leadership> of(int partition);

    /// A copy of a partition that is nearer than its leader, for a read that may be stale; empty if there is none.
    default Optional<Leadership> nearerCopy(int partition) {
        return Optional.empty();
    }

    default Distances distances() {
        return Distances.NONE;
    }

    /// Address, as `host:port`, at which clients with a map of the cluster reach a process's node; empty if unknown.
    Optional<String> directAddress(ProcessId process);

    /// As [#directAddress], for clients with TLS.
    default Optional<String> tlsDirectAddress(ProcessId process) {
        return Optional.empty();
    }

    /// True if a process is known to have ended, because its node runs a newer one.
    default boolean hasEnded(ProcessId process) {
        return false;
    }

    /// True if the port of a process refuses connections, and the process is suspected. Behind a firewall it may still
    /// run.
    default boolean seemsEnded(ProcessId process) {
        return false;
    }

    /// True if a node and this one hear each other: then a missing answer means that the node is busy, not lost.
    default boolean isInTouch(NodeId node) {
        return false;
    }

    /// True if a node is known to be down: nobody hears it.
    default boolean isLost(NodeId node) {
        return false;
    }

    /// See [io.quorate.core.shard.forwarding.RemoteLeaders#outage()].
    default Optional<String> outage() {
        return Optional.empty();
    }

    /// The display name of a node.
    default String name(NodeId node) {
        return "node " + node.value();
    }
}
