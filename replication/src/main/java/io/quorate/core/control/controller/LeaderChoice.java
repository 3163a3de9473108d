package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Chooses leaders: the first living node of the preference list, unless it already leads much more than its share.
///
/// The ring distributes the first places of the lists evenly. The bound matters after failures.
///
/// @see <a href="https://arxiv.org/abs/1608.01350">Mirrokni et al. 2016, Consistent hashing with bounded loads</a>
final class LeaderChoice {
    /// A node is given at most 5/4 of its share plus one, as long as there is another candidate.
    private static final int SHARE_NUMERATOR = 5;

    private static final int SHARE_DENOMINATOR = 4;

    private final Trust trust;
    private final Members members;

    /// Number of partitions that each node leads, by placement.
    private final Map<Integer, Map<NodeId, Integer>> counts = new TreeMap<>();

    /// Sum of the weights of all nodes that may be given partitions.
    private final int livingWeight;

    /// The named regions of the members.
    private final Set<String> regions = new TreeSet<>();

    LeaderChoice(Metadata metadata, Trust trust) {
        this.trust = trust;
        this.members = metadata.members();
        for (Member member : members.takingPart())
            regions.add(member.description().region());
        regions.remove("");
        metadata.placements()
                .forEach((partition, state) ->
                        state.leader().ifPresent(leader -> count(partition.placement(), leader.node(), 1)));
        livingWeight = members.takingPart().stream()
                .filter(member -> !trust.isUnfitToLead(member.id()) && isFit(member.id()))
                .mapToInt(member -> member.seats().size())
                .sum();
    }

    /// True if a node belongs to the cluster and has not failed.
    boolean isLiving(NodeId node) {
        return members.isPresent(node) && !trust.isUnfitToLead(node);
    }

    /// False for a node that should lead only where no other can: its [Condition] says so, or its disk is full.
    boolean isFit(NodeId node) {
        return members.conditionOf(node) == Condition.FIT && !trust.diskOf(node).isFull();
    }

    /// The living nodes of a replica set.
    List<NodeId> living(ReplicaSet set) {
        return set.nodes().stream().filter(this::isLiving).toList();
    }

    boolean hasLivingMajority(ReplicaSet set) {
        return living(set).size() >= set.majority();
    }

    /// @param preference all nodes of the ring, best first; candidates that are not among them come last
    /// @return the new leader; empty if no candidate is alive
    Optional<ProcessId> choose(Placement placement, Collection<NodeId> candidates, List<NodeId> preference) {
        List<NodeId> ordered = new ArrayList<>(preference);
        ordered.retainAll(candidates);
        for (NodeId candidate : candidates) if (!ordered.contains(candidate)) ordered.add(candidate);
        ordered.removeIf(candidate -> !isLiving(candidate));
        // A node with less room may lack entries, and the room to fetch them.
        ordered.stream()
                .map(trust::diskOf)
                .min(Comparator.naturalOrder())
                .ifPresent(best -> ordered.removeIf(candidate -> trust.diskOf(candidate) != best));
        if (ordered.stream().anyMatch(this::isFit)) ordered.removeIf(candidate -> !isFit(candidate));
        // A node with recent trouble leads only if no other can: it may be about to fail again.
        List<NodeId> steady = ordered.stream().filter(trust::isSteady).toList();
        List<NodeId> fit = steady.isEmpty() ? ordered : steady;
        return fit.stream()
                .filter(node -> hasRoom(placement, node))
                .findFirst()
                .or(() -> fit.stream().findFirst())
                .flatMap(members::find)
                .map(Member::process);
    }

    /// False for a node that has more than its share. If a region is to lead, only its nodes have room.
    boolean hasRoom(Placement placement, NodeId node) {
        String home = placement.of().regions().leader();
        if (regions.contains(home))
            return members.find(node)
                    .filter(member -> member.description().region().equals(home))
                    .isPresent();
        int weight = members.find(node).map(member -> member.seats().size()).orElse(0);
        int share = Math.ceilDiv(
                placement.partitions().size() * weight * SHARE_NUMERATOR,
                SHARE_DENOMINATOR * Math.max(1, livingWeight));
        return leads(placement.id(), node) < share + 1;
    }

    /// Counts a decision, so that the next ones take it into account.
    void moved(Placement placement, Optional<ProcessId> from, ProcessId to) {
        from.ifPresent(leader -> count(placement.id(), leader.node(), -1));
        count(placement.id(), to.node(), 1);
    }

    private int leads(int placement, NodeId node) {
        Map<NodeId, Integer> ofPlacement = counts.get(placement);
        return ofPlacement == null ? 0 : ofPlacement.getOrDefault(node, 0);
    }

    private void count(int placement, NodeId node, int by) {
        counts.computeIfAbsent(placement, _ -> new TreeMap<>()).merge(node, by, Integer::sum);
    }
}
