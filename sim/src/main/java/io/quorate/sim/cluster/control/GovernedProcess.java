package io.quorate.sim.cluster.control;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.Reign;
import io.quorate.core.node.Node;
import io.quorate.core.node.host.Hosted;
import io.quorate.sim.cluster.harness.SimProcess;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A node's process under the real control plane.
public interface GovernedProcess extends SimProcess {
    /// The first shard's part.
    Node node();

    /// The parts of all shards.
    default List<Node> nodes() {
        return List.of(node());
    }

    /// The copy of a partition, on whichever shard; null if there is none.
    default @Nullable Hosted copyOf(int partition) {
        for (Node each : nodes()) {
            Hosted hosted = each.replicas().find(partition);
            if (hosted != null) return hosted;
        }
        return null;
    }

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
