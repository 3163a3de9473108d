package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.List;

/// The control plane's decision for one epoch of a partition: its leader, replicas and learners.
///
/// @param leader the only process that may take the epoch over
/// @param replicas the replica set, in order of preference
/// @param learners nodes that receive the log but do not count towards a majority
public record Assignment(long epoch, ProcessId leader, List<NodeId> replicas, List<NodeId> learners) {
    public Assignment {
        replicas = List.copyOf(replicas);
        learners = List.copyOf(learners);
    }

    /// Number of replicas that form a majority.
    public int majority() {
        return replicas.size() / 2 + 1;
    }
}
