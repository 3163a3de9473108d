package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// The condition under which keys may pass between two partitions (M9): the target has as many copies, zones and
/// regions as the lesser of what the source has and the target's class asks for. That must hold for the replica sets,
/// and for those of their copies that are up to date.
///
/// @param ring that of the metadata's members
/// @param isAlive each living replica of the source counts as up to date
public record MoveCopies(Metadata metadata, Ring ring, PartitionId source, Predicate<NodeId> isAlive) {

    /// True if the condition holds once the living replicas of a target have the keys.
    public boolean canBeKeptBy(PartitionId target) {
        return areKeptBy(target, isAlive);
    }

    /// @param hasKeys whether a replica of the target has all rows of the move
    public boolean areKeptBy(PartitionId target, Predicate<NodeId> hasKeys) {
        PartitionState state = metadata.placements().find(target).orElse(null);
        if (state == null) return false;
        Placement placement =
                Objects.requireNonNull(metadata.placements().byId().get(target.placement()));
        List<NodeId> wanted = ring.replicas(placement, target.number());
        // The next leader may carry either set.
        return areKeptBy(state.established(), wanted, hasKeys)
                && state.contender().stream().allMatch(set -> areKeptBy(set, wanted, hasKeys));
    }

    /// As [#canBeKeptBy(PartitionId)], for the set of [StandIns#replicasOfNext].
    public boolean canBeKeptByNew(ReplicaSet set) {
        return areKeptBy(set, set.nodes(), isAlive);
    }

    private boolean areKeptBy(ReplicaSet set, List<NodeId> wanted, Predicate<NodeId> hasKeys) {
        List<NodeId> had = metadata.placements()
                .find(source)
                .map(state -> state.current().nodes())
                .orElse(wanted);
        Redundancy asked = of(wanted, _ -> true);
        return of(set.nodes(), _ -> true).covers(asked.min(of(had, _ -> true)))
                && of(set.nodes(), hasKeys).covers(asked.min(of(had, isAlive)).numbers());
    }

    private Redundancy of(List<NodeId> nodes, Predicate<NodeId> counts) {
        return Redundancy.of(nodes.stream().filter(counts).toList(), metadata.members());
    }
}
