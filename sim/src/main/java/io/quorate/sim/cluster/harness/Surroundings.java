package io.quorate.sim.cluster.harness;

import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.sim.cluster.check.LogOracle;

/// A run as the processes of its nodes see it.
public interface Surroundings {
    void send(NodeId from, NodeId to, byte[] frame);

    /// A process's disk or store has failed: the process ends.
    void failed(ProcessId process);

    /// The record of a partition, which checks the partition's replicas.
    ///
    /// @param partition the partition's number
    LogOracle oracle(int partition);

    /// A replica serves as leader from now on.
    void serving(int partition, Assignment assignment);

    /// A shard has new metadata.
    default void changed(Metadata metadata) {}

    /// How often all nodes have been given new addresses.
    default int moveCount() {
        return 0;
    }

    /// The number of shards of a process that starts now.
    default int shardCount() {
        return 1;
    }

    /// The types of values that the nodes have.
    default ValueTypes types() {
        return DataCommands.TYPES;
    }

    /// True while the storm lasts.
    default boolean isOpen() {
        return false;
    }

    /// True if nodes have buffers that are not drawn, and never in the way.
    default boolean hasAmpleBuffers() {
        return false;
    }

    /// The region of a node; empty for none.
    default String region(NodeId node) {
        return "";
    }

    /// A replica has received the first piece of a snapshot.
    default void snapshotBegins(int partition) {}

    /// A replica has switched to the state of a snapshot, and has applied nothing since.
    default void switchedIn(int partition, NodeId node) {}

    /// False if a node is known to have confirmed no reads of a leader since a moment.
    default boolean hasConfirmed(NodeId node, NodeId leader, long sinceNanos) {
        return true;
    }

    /// As [#hasConfirmed], for confirmations that grant a lease.
    default boolean hasGranted(NodeId node, NodeId leader, long sinceNanos) {
        return true;
    }

    /// The feature level of the program that is installed on a node.
    int level(NodeId node);

    /// As [#level], but 0 while the node is down.
    int runningLevel(NodeId node);

    /// Counts a rare event.
    void count(String rare);

    long nowNanos();

    /// The node whose name a node has.
    default NodeId namesake(NodeId node) {
        return node;
    }
}
