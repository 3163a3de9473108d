package io.quorate.sim.cluster.harness;

import io.quorate.core.control.Change;
import io.quorate.core.control.Standing;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import java.util.List;
import java.util.Optional;

/// A node's folder, which outlives its processes, and the node's command line, if it is to form a cluster.
public final class SimFolder {
    private final List<NodeId> listed;
    private final Partitioning partitioning;
    private Standing standing;

    private SimFolder(List<NodeId> listed, Partitioning partitioning, Standing standing) {
        this.listed = List.copyOf(listed);
        this.partitioning = partitioning;
        this.standing = standing;
    }

    /// The folder of a node that is to form a cluster with others.
    ///
    /// @param listed all founders, including this node
    public static SimFolder empty(NodeId node, List<NodeId> listed, Partitioning partitioning) {
        return new SimFolder(listed, partitioning, Standing.first(node));
    }

    /// The folder of a founder of a cluster.
    public static SimFolder founder(NodeId node, Change.Formed founding) {
        return belonging(node, new Standing.Belonging(founding.clusterId(), Optional.of(founding), List.of()));
    }

    /// The folder of a node that asks to join a cluster.
    public static SimFolder joining(NodeId node, List<NodeId> contacts) {
        return belonging(node, new Standing.Belonging(0, Optional.empty(), contacts));
    }

    private static SimFolder belonging(NodeId node, Standing.Belonging belonging) {
        return new SimFolder(
                List.of(), Partitioning.DEFAULT, Standing.first(node).belonging(belonging));
    }

    List<NodeId> listed() {
        return listed;
    }

    Partitioning partitioning() {
        return partitioning;
    }

    public Standing standing() {
        return standing;
    }

    void write(Standing next) {
        standing = next;
    }
}
