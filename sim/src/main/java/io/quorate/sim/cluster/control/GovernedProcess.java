package io.quorate.sim.cluster.control;

import io.quorate.core.control.Change;
import io.quorate.core.control.PartitionId;
import io.quorate.core.log.Reign;
import io.quorate.core.node.Node;
import io.quorate.sim.cluster.harness.SimProcess;
import java.util.Objects;

/// A node's process under the real control plane.
public interface GovernedProcess extends SimProcess {
    Node node();

    /// True if this process leads a partition in an epoch, and serves.
    boolean isServing(int partition, long epoch);

    /// The epoch in which this process leads `system`; 0 if it does not.
    default long systemReign() {
        Reign reign = Objects.requireNonNull(node().replicas().replica(PartitionId.SYSTEM.code()))
                .replica()
                .reign();
        return reign == null ? 0 : reign.epoch();
    }

    /// Proposes a change of the metadata, in the process's next turn.
    default void propose(Change change) {
        life().after(0, () -> node().propose(change));
    }
}
