package io.quorate.sim.cluster.control;

import io.quorate.core.log.Assignment;
import io.quorate.core.log.Replica;
import io.quorate.sim.cluster.harness.SimProcess;

/// A node's process under a [SimAuthority], which names the leaders.
public interface AssignedProcess extends SimProcess {
    Replica replica(int partition);

    /// True if this process leads a partition, and serves.
    boolean isServing(int partition);

    void assign(int partition, Assignment assignment);

    /// The node is in no replica set of a partition any more.
    void retire(int partition, long epoch);
}
