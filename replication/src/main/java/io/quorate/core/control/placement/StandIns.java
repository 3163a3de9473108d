package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Regions;
import io.quorate.core.table.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Chooses replicas while some nodes are silent. A living node stands in for a silent one if that costs no zone or
/// region. Otherwise the silent node is a replica all the same, and catches up when it returns: a wrong suspicion must
/// not make a set smaller.
public record StandIns(Members members, Ring ring, Predicate<NodeId> isLiving) {

    /// The replicas of a partition that is about to be added to a placement.
    public ReplicaSet replicasOfNext(Placement placement, List<NodeId> pins) {
        return ReplicaSet.of(replicas(
                placement.with(placement.partitions().getFirst(), pins),
                placement.partitions().size()));
    }

    /// The replicas of a partition with a leader, best first.
    public List<NodeId> replicas(Placement placement, int number) {
        return replicas(ring.preferenceList(placement, number), placement.of());
    }

    /// The replicas of a partition of a new table. If these could not serve, and the table demands no zones or regions,
    /// any living nodes stand in.
    public ReplicaSet first(List<NodeId> preference, PlacementClass of) {
        ReplicaSet set = ReplicaSet.of(replicas(preference, of));
        boolean isBound = of.zones() == Zones.SPREAD || of.regions().survive() != Regions.Survive.ANY;
        if (isBound || set.nodes().stream().filter(isLiving).count() >= set.majority()) return set;
        return ReplicaSet.of(replaced(set.nodes(), preference, _ -> true));
    }

    private List<NodeId> replicas(List<NodeId> preference, PlacementClass of) {
        List<NodeId> wanted = preference.subList(0, ring.replicaCount(of));
        // More regions are as wrong as fewer: `survive=zone` keeps its voters in one.
        return replaced(
                wanted, preference, nodes -> Redundancy.of(nodes, members).equals(Redundancy.of(wanted, members)));
    }

    private List<NodeId> replaced(List<NodeId> wanted, List<NodeId> preference, Predicate<List<NodeId>> isAllowed) {
        List<NodeId> nodes = new ArrayList<>(wanted);
        for (int place = 0; place < nodes.size(); place++) {
            for (NodeId other : preference) {
                if (isLiving.test(nodes.get(place))) break;
                if (nodes.contains(other) || !isLiving.test(other)) continue;
                nodes.set(place, other);
                if (!isAllowed.test(nodes)) nodes.set(place, wanted.get(place));
            }
        }
        return nodes;
    }
}
