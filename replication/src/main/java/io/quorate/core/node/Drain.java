package io.quorate.core.node;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Reign;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.transport.NodeEnv;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Hands leadership over to other nodes before this node stops.
///
/// On the node's thread. A partition that no other node takes over in time is left to the controller, which finds a
/// new leader once this node has stopped.
final class Drain {
    /// Longest time for handing over: a few rounds, each of which needs a decision of the controller.
    private static final long PATIENCE_NANOS = 3_000_000_000L;

    private static final long LOOK_NANOS = 20_000_000;

    private final Replicas replicas;
    private final Predicate<NodeId> isThere;
    private final NodeEnv env;
    private final Runnable then;
    private final long untilNanos;

    /// @param isThere true for another node that is alive
    /// @param then runs when the handover has ended
    Drain(Replicas replicas, Predicate<NodeId> isThere, NodeEnv env, Runnable then) {
        this.replicas = replicas;
        this.isThere = isThere;
        this.env = env;
        this.then = then;
        untilNanos = env.monotonicNanos() + PATIENCE_NANOS;
    }

    /// Asks for the handover, and repeats that until this node leads nothing.
    void begin() {
        boolean isLeading = false;
        for (var hosted : replicas.partitions().entrySet()) {
            // The replicas of `system` elect their leader themselves.
            if (hosted.getKey() == PartitionId.SYSTEM.code()) continue;
            if (!(hosted.getValue() instanceof HostedReplica replica)) continue;
            Optional<NodeId> successor = successor(hosted.getKey(), replica);
            if (successor.isEmpty()) continue;
            isLeading = true;
            replica.handOver(successor.get());
            replicas.touch(hosted.getKey());
        }
        if (isLeading && env.monotonicNanos() < untilNanos) env.schedule(LOOK_NANOS, this::begin);
        else then.run();
    }

    /// A live replica that can take over. The choice rotates over the partitions, to share the load.
    private Optional<NodeId> successor(int partition, HostedReplica hosted) {
        Reign reign = hosted.replica().reign();
        if (reign == null) return Optional.empty();
        List<NodeId> there =
                reign.assignment().replicas().stream().filter(isThere).toList();
        return there.isEmpty() ? Optional.empty() : Optional.of(there.get(partition % there.size()));
    }
}
