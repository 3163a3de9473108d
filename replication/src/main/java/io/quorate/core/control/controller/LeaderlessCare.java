package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.LeaderlessPlacement;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.control.placement.StandIns;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Places the partitions of tables without leaders, and moves their replicas when nodes join or leave.
///
/// @param ring places replicas on all nodes that take part
record LeaderlessCare(Metadata metadata, Ring ring, LeaderChoice choice) {
    /// The next changes.
    ///
    /// @param standIns places the replicas of new tables
    /// @param changesMax most replica sets that may change at the same time
    List<Change> next(StandIns standIns, int changesMax) {
        List<Change> changes = new ArrayList<>();
        for (TableEntry entry : metadata.tables().byName().values()) {
            if (!entry.needsNoLeaders()) continue;
            Optional<LeaderlessPlacement> placement =
                    metadata.leaderless().of(entry.table().name());
            if (placement.isPresent()) move(placement.get(), entry, changes, changesMax);
            else if (standIns.ring().replicaCount(entry.table().placement()) > 0)
                changes.add(placed(entry.table(), standIns));
        }
        return changes;
    }

    private Change placed(Table table, StandIns standIns) {
        return new Change.LeaderlessPlaced(
                table.name(),
                IntStream.range(0, metadata.partitioning().count())
                        .mapToObj(number -> standIns.first(
                                standIns.ring().preferenceList(number, table.placement()), table.placement()))
                        .toList());
    }

    private void move(LeaderlessPlacement placement, TableEntry entry, List<Change> changes, int changesMax) {
        boolean getsLeaders = entry.table().quorum().isEmpty();
        Table table = getsLeaders ? entry.former().orElseThrow() : entry.table();
        int changingCount = (int)
                placement.partitions().stream().filter(Seating::isChanging).count();
        for (int number = 0; number < placement.partitions().size(); number++) {
            Seating seating = placement.partitions().get(number);
            // Partitions that are about to end stay where they are, unless they would wait for ever.
            if (getsLeaders && seating.last().nodes().stream().allMatch(this::mayAnswer)) continue;
            ReplicaSet wanted = ReplicaSet.of(ring.replicas(number, table.placement()));
            List<NodeId> dead = deadOf(seating, wanted);
            if (wanted.equals(seating.last()) && dead.stream().allMatch(seating::isAbsent)) continue;
            if (!areLiving(seating, wanted) || wanted.nodes().stream().anyMatch(seating::mustHandOver)) continue;
            if (!dead.isEmpty() && !isRepairable(table, seating)) continue;
            if (!seating.isChanging() && changingCount++ >= changesMax) continue;
            changes.add(
                    new Change.SeatsChanged(new PartitionId(placement.id(), number), seating.version(), wanted, dead));
        }
    }

    private boolean isRepairable(Table table, Seating seating) {
        long silentCount = Seating.nodes(seating.current()).stream()
                .filter(node -> !choice.isLiving(node))
                .count();
        return Outage.isRepairable(table, seating.current().size(), (int) silentCount);
    }

    /// The replicas that are to leave because their nodes are dead, or have given up their folders.
    private List<NodeId> deadOf(Seating seating, ReplicaSet wanted) {
        return Seating.nodes(seating.current()).stream()
                .filter(node -> metadata.members().isMember(node)
                        ? metadata.members().conditionOf(node).isDead()
                        : metadata.members().conditionOf(node) == Condition.DAMAGED)
                .filter(node -> !wanted.contains(node) && !choice.isLiving(node))
                .toList();
    }

    /// False for a node that is removed, or that is silent and leaves: nobody will start it again.
    private boolean mayAnswer(NodeId node) {
        return metadata.members()
                .find(node)
                .filter(member -> !member.is(Member.State.REMOVED))
                .filter(member -> !member.is(Member.State.LEAVING) || choice.isLiving(node))
                .isPresent();
    }

    /// True if all nodes that would get a replica can take it now.
    private boolean areLiving(Seating seating, ReplicaSet wanted) {
        return wanted.nodes().stream().allMatch(node -> seating.of(node).isPresent() || choice.isLiving(node));
    }
}
