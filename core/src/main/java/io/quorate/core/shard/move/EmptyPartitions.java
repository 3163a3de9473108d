package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.placement.StandIns;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Finds a partition without keys for a split, and has one added if all are in use by other splits, or have too few
/// copies.
final class EmptyPartitions {
    /// Time for which a partition that has refused a split is left to others.
    private static final long BUSY_NANOS = 100_000_000;

    /// Time for which only busy partitions are found before another one is added.
    private static final long PATIENCE_NANOS = 1_000_000_000;

    private static final long PROPOSE_NANOS = 200_000_000;

    /// The leader of a new partition.
    enum Leader {
        /// The ring's choice.
        ANY,
        THIS_NODE,
        /// Partitions are dealt to the shards in turn, and each full round to the next member. The first round
        /// belongs to the leader of the first partition.
        IN_TURN
    }

    private final Lead lead;

    /// When each partition has last refused a split.
    private final Map<Integer, Long> busyNanos = new TreeMap<>();

    /// Since when all attempts for one version of the span have been refused.
    private long refusedNanos;

    private long refusedVersion = -1;
    private long proposedNanos;

    EmptyPartitions(Lead lead) {
        this.lead = lead;
        proposedNanos = lead.nowNanos() - PROPOSE_NANOS;
    }

    void isBusy(PartitionId partition) {
        busyNanos.put(partition.number(), lead.nowNanos());
        if (refusedVersion != lead.row().version()) refusedNanos = lead.nowNanos();
        refusedVersion = lead.row().version();
    }

    /// The partition to try; empty if there is none now.
    Optional<PartitionId> next(Leader leader, NodeId self) {
        Metadata metadata = lead.metadata();
        Placement placement =
                Objects.requireNonNull(metadata.placements().byId().get(lead.id.placement()));
        List<Integer> all = IntStream.range(0, placement.partitions().size())
                .filter(number -> placement.spans().shares().get(number).span().isEmpty())
                .filter(number ->
                        !metadata.shards().isEarly(placement.partitions().get(number)))
                .boxed()
                .toList();
        long now = lead.nowNanos();
        Optional<Integer> next = all.stream()
                .filter(number -> lead.canKeepCopies(lead.id, new PartitionId(placement.id(), number)))
                .min(Comparator.comparingLong(number -> busyNanos.getOrDefault(number, now - PATIENCE_NANOS) - now));
        boolean areAllBusy = next.filter(busyNanos::containsKey).isPresent()
                && refusedVersion == lead.row().version()
                && now - refusedNanos > PATIENCE_NANOS;
        // A few more than there are nodes are enough for all splits that can run at once.
        boolean isAdding = all.isEmpty()
                || (next.isEmpty() || areAllBusy)
                        && all.size()
                                < Moves.SENDING_MAX
                                        * metadata.members().takingPart().size();
        if (isAdding
                && now - proposedNanos >= PROPOSE_NANOS
                && placement.partitions().size() < HashSlot.COUNT) {
            proposedNanos = now;
            List<NodeId> members = metadata.members().inTurns();
            int start = members.indexOf(lead.ring().replicas(placement, 0).getFirst());
            int turn = Math.floorMod(
                    start + placement.partitions().size() / metadata.shards().count(), members.size());
            add(
                    metadata,
                    placement,
                    switch (leader) {
                        case ANY -> List.of();
                        case THIS_NODE -> List.of(self);
                        case IN_TURN -> List.of(members.get(turn));
                    });
        }
        return next.filter(number -> now - busyNanos.getOrDefault(number, now - BUSY_NANOS) >= BUSY_NANOS)
                .map(number -> new PartitionId(placement.id(), number));
    }

    private void add(Metadata metadata, Placement placement, List<NodeId> pins) {
        Ring ring = lead.ring();
        if (!lead.rules.hold(Rule.MOVE_KEEPS_COPIES) || lead.rules.strikes(Fault.SHORT_PARTITION)) {
            List<Member> living = metadata.members().takingPart().stream()
                    .filter(member -> lead.node.isAlive().test(member.id()))
                    .toList();
            if (!living.isEmpty()) ring = new Ring(living, metadata.partitioning());
        }
        ReplicaSet replicas =
                new StandIns(metadata.members(), ring, lead.node.isAlive()).replicasOfNext(placement, pins);
        if (!lead.copiesOf(lead.id).canBeKeptByNew(replicas)) return;
        lead.node
                .proposer()
                .accept(new Change.PartitionAdded(
                        new PartitionId(placement.id(), placement.partitions().size()), replicas, pins));
    }
}
