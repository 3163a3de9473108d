package io.quorate.sim.cluster.scale;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.placement.Balancer;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The real [Balancer], which is told that all partitions have the same bytes and requests.
final class EvenLoads {
    private static final Balancer.Load LOAD = new Balancer.Load(256L << 20, 1_000);

    private final Balancer balancer = new Balancer(Rules.ALL);

    /// The pins of the next round that has any; none once the cluster is balanced, or while replicas move.
    List<Change> next(Metadata metadata) {
        Map<PartitionId, Balancer.Load> loads = new TreeMap<>();
        metadata.placements().forEach((id, _) -> loads.put(id, LOAD));

        // The balancer acts on what it sees for the second time.
        List<Change> pins = balancer.next(metadata, loads);
        return pins.isEmpty() ? balancer.next(metadata, loads) : pins;
    }
}
