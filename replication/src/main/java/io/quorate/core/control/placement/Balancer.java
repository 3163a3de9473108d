package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Division;
import io.quorate.core.table.Spreading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Evens out the load that nodes lead and the bytes that they keep, where the ring alone does not. It pins single
/// partitions to other nodes, and the `Controller` then moves their leaders and replicas.
///
/// It does not flap: it acts only on a clear difference that has lasted, only if a step narrows that difference, and
/// leaves each partition alone for a while afterwards.
public final class Balancer {
    /// A node is too busy, or too full, at so many times the average. Bytes vary less from round to round.
    private static final double RATE_TOLERANCE = 1.2;

    private static final double BYTES_TOLERANCE = 1.1;

    /// Differences below these are never worth a move: requests a second, and bytes.
    private static final int RATE_MIN = 200;

    private static final int BYTES_MIN = 64 << 20;

    /// Rounds for which a partition stays as it was pinned.
    private static final int REST_ROUNDS = 60;

    /// Rounds for which a leader stays once it has moved to its clients.
    private static final int FOLLOW_ROUNDS = 12;

    /// Most changes of a round, unless the cluster has more nodes.
    private static final int STEPS_MAX = 64;

    /// The figures of a partition.
    ///
    /// @param clients the node through which nearly all its requests come, if there is one
    public record Load(long bytes, long rate, Optional<NodeId> clients) {
        public Load(long bytes, long rate) {
            this(bytes, rate, Optional.empty());
        }
    }

    /// A partition with the nodes that it should have, its leader first.
    private record Placed(PartitionId id, Placement placement, List<NodeId> nodes, Load load) {
        /// True for a common partition while keys arrive or leave. A new leader would cancel the move, and then search
        /// the whole partition for strays.
        boolean isGathering() {
            Spans spans = placement.spans();
            return spans.common() == id.number() && spans.gathered().isChanging();
        }
    }

    private final Rules rules;
    private final Map<PartitionId, Long> pinnedRounds = new TreeMap<>();
    private final Map<PartitionId, Long> followedRounds = new TreeMap<>();
    private Map<PartitionId, Load> lastLoads = new TreeMap<>();
    private long round;

    /// The ring of `ringMembers`, cached because it is costly in a large cluster.
    private Ring ring = new Ring(List.of(), Partitioning.DEFAULT);

    private Members ringMembers = Members.NONE;

    /// The nodes that the last round has found too busy, and too full.
    private List<NodeId> wereBusy = List.of();

    private List<NodeId> wereFull = List.of();

    public Balancer(Rules rules) {
        this.rules = rules;
    }

    /// The changes of one round; to be called every few seconds.
    ///
    /// @param loads those of all partitions, or nothing is changed
    public List<Change> next(Metadata metadata, Map<PartitionId, Load> loads) {
        round++;
        pinnedRounds.values().removeIf(pinned -> round - pinned > REST_ROUNDS);
        if (!metadata.members().equals(ringMembers)) ring = Ring.of(metadata);
        ringMembers = metadata.members();
        List<Placed> all = placed(metadata, ring, loads);
        List<Change> changes = new ArrayList<>();
        var busy = new Scale(metadata, all, true, rules.limit(rules.rate(RATE_MIN), 1));
        var full = new Scale(metadata, all, false, rules.limit(BYTES_MIN, 1));
        // The leads of a node that is not fit are elsewhere, whatever the pins say.
        boolean areFit = metadata.members().takingPart().stream()
                .allMatch(member -> member.isDead() || member.condition() == Condition.FIT);
        List<NodeId> areBusy = areFit ? busy.above() : List.of();
        List<NodeId> areFull = full.above();
        followedRounds.values().removeIf(followed -> round - followed > FOLLOW_ROUNDS);
        if (areFit && metadata.placements().policy().gather() == GatherMode.AUTO)
            for (Placed each : all) busy.followClients(each, ring).ifPresent(changes::add);
        // A placement that is being spread deals its leads out itself, and the figures lag behind.
        if (all.stream()
                .anyMatch(its ->
                        its.placement().spans().spreading() == Spreading.BY_LOAD && !lastLoads.containsKey(its.id()))) {
            wereBusy = List.of();
            areBusy = List.of();
        }
        lastLoads = new TreeMap<>(loads);
        if (areFit) busy.even(wereBusy, ring, changes);
        full.even(wereFull, ring, changes);
        wereBusy = areBusy;
        wereFull = areFull;
        return changes;
    }

    /// All partitions; none while replicas are moving, or figures are missing.
    private static List<Placed> placed(Metadata metadata, Ring ring, Map<PartitionId, Load> loads) {
        List<Placed> all = new ArrayList<>();
        for (Placement placement : metadata.placements().byId().values()) {
            for (Spans.Owner owner : placement.spans().ownersWithCommon()) {
                var id = new PartitionId(placement.id(), owner.number());
                PartitionState state = placement.partitions().get(owner.number());
                List<NodeId> wanted = ring.replicas(placement, owner.number());
                Load load = loads.get(id);
                if (load == null || state.isChanging() || !ReplicaSet.of(wanted).equals(state.current()))
                    return List.of();
                all.add(new Placed(id, placement, wanted, load));
            }
        }
        return all;
    }

    /// The sum of one figure for each node.
    private final class Scale {
        private final Members members;
        private final boolean isOfLeaders;
        private final long differenceMin;
        private final Map<NodeId, Long> sums = new TreeMap<>();
        private final Map<NodeId, List<Placed>> byNode = new TreeMap<>();
        private final double average;

        /// @param isOfLeaders true for the requests that a node leads; false for the bytes of its replicas
        Scale(Metadata metadata, List<Placed> all, boolean isOfLeaders, long differenceMin) {
            members = metadata.members();
            this.isOfLeaders = isOfLeaders;
            this.differenceMin = differenceMin;
            for (Member member : members.takingPart()) if (!member.isDead()) sums.put(member.id(), 0L);
            for (Placed each : all) {
                for (NodeId node : isOfLeaders ? each.nodes().subList(0, 1) : each.nodes()) {
                    sums.merge(node, sizeOf(each), Long::sum);
                    byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(each);
                }
            }
            average = (double) sums.values().stream().mapToLong(Long::longValue).sum()
                    / sums.keySet().stream().mapToInt(this::weightOf).sum();
        }

        private long sizeOf(Placed partition) {
            return isOfLeaders ? partition.load().rate() : partition.load().bytes();
        }

        private int weightOf(NodeId node) {
            return members.find(node).orElseThrow().description().weight();
        }

        /// A node's sum for each unit of its weight, after a change.
        private double level(NodeId node, long change) {
            return (double) (sums.getOrDefault(node, 0L) + change) / weightOf(node);
        }

        /// The nodes above the tolerance.
        List<NodeId> above() {
            return byNode.keySet().stream().filter(this::isAbove).toList();
        }

        /// The node that is furthest above the tolerance, among those that were not given up.
        private Optional<NodeId> heaviest() {
            return byNode.keySet().stream()
                    .max(Comparator.comparingDouble(node -> level(node, 0)))
                    .filter(this::isAbove);
        }

        private boolean isAbove(NodeId node) {
            double tolerance = isOfLeaders ? RATE_TOLERANCE : BYTES_TOLERANCE;
            return level(node, 0) > tolerance * average && level(node, 0) - average > (double) differenceMin;
        }

        /// Gives the lead of a whole table by hash, or of gathered keys, to the node that its clients use for the
        /// second time. That saves each request a round trip.
        Optional<Change> followClients(Placed partition, Ring ring) {
            Spans spans = partition.placement().spans();
            boolean hasAllSlots = spans.common() == partition.id().number()
                    || spans.owners().size() == 1 && partition.placement().of().division() == Division.HASH;
            NodeId to = partition.load().clients().orElse(null);
            Load last = lastLoads.get(partition.id());
            if (!hasAllSlots
                    || partition.isGathering()
                    || to == null
                    || last == null
                    || !last.clients().equals(Optional.of(to))
                    || sizeOf(partition) < differenceMin) return Optional.empty();
            List<NodeId> pins = pinsOf(partition, partition.nodes().getFirst(), to, ring);
            if (pins.isEmpty()) return Optional.empty();
            pinnedRounds.put(partition.id(), round);
            if (to.equals(partition.nodes().getFirst()) || followedRounds.putIfAbsent(partition.id(), round) != null)
                return Optional.empty();
            return Optional.of(new Change.Pinned(partition.id(), pins));
        }

        /// Relieves the nodes that are above the tolerance for the second time.
        void even(List<NodeId> wereAbove, Ring ring, List<Change> changes) {
            byNode.keySet().retainAll(wereAbove);
            for (Optional<NodeId> from = heaviest();
                    from.isPresent() && changes.size() < Math.max(STEPS_MAX, sums.size());
                    from = heaviest()) {
                Optional<Change> step = relieve(from.get(), ring);
                if (step.isPresent()) changes.add(step.get());
                else byNode.remove(from.get());
            }
        }

        /// Gives away the largest partition that leaves its new node clearly below the present level of the old one.
        private Optional<Change> relieve(NodeId from, Ring ring) {
            List<NodeId> lightest = sums.keySet().stream()
                    .map(node -> Map.entry(node, level(node, 0)))
                    .sorted(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .toList();
            List<Placed> own = new ArrayList<>(byNode.getOrDefault(from, List.of()));
            own.sort(Comparator.comparingLong(this::sizeOf).reversed());
            for (Placed each : own) {
                long size = sizeOf(each);
                if (size == 0 || each.isGathering() || pinnedRounds.containsKey(each.id())) continue;
                for (NodeId to : lightest) {
                    if (level(to, size + size / 4) >= level(from, 0)) break;
                    List<NodeId> pins = pinsOf(each, from, to, ring);
                    if (pins.isEmpty()) continue;
                    sums.merge(from, -size, Long::sum);
                    sums.merge(to, size, Long::sum);
                    pinnedRounds.put(each.id(), round);
                    return Optional.of(new Change.Pinned(each.id(), pins));
                }
            }
            return Optional.empty();
        }

        /// The nodes of a partition with one in the place of another; none if the ring or the zones rule that out.
        private List<NodeId> pinsOf(Placed partition, NodeId from, NodeId to, Ring ring) {
            if (partition.nodes().contains(to) != isOfLeaders) return List.of();
            List<NodeId> nodes = partition.nodes().stream()
                    .map(node -> node.equals(from) ? to : node.equals(to) ? from : node)
                    .toList();
            // The ring would refuse that, too, but only after much work.
            if (!Redundancy.of(nodes, members).covers(Redundancy.of(partition.nodes(), members))) return List.of();
            Placement placement = partition.placement();
            int number = partition.id().number();
            for (List<NodeId> pins : List.of(nodes.subList(0, 1), nodes)) {
                List<NodeId> after = ring.replicas(
                        placement.with(
                                number, placement.spans().shares().get(number).pinnedTo(pins)),
                        number);
                if (after.getFirst().equals(nodes.getFirst()) && after.containsAll(nodes)) return pins;
            }
            return List.of();
        }
    }
}
