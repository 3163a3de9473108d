package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Decides whether a partition needs another leader, and with which of its replica sets.
final class Failover {
    private final Metadata metadata;
    private final ControllerConfig config;
    private final Trust trust;
    private final Reigns reigns;
    private final Laggards laggards;
    private final LeaderChoice choice;
    private final long nowNanos;

    Failover(
            Metadata metadata,
            ControllerConfig config,
            Trust trust,
            Reigns reigns,
            Laggards laggards,
            LeaderChoice choice,
            long now) {
        this.metadata = metadata;
        this.config = config;
        this.trust = trust;
        this.reigns = reigns;
        this.laggards = laggards;
        this.choice = choice;
        this.nowNanos = now;
    }

    boolean isNeeded(PartitionId partition, PartitionState state) {
        return isWithoutLeader(state) || reigns.isStalled(partition, nowNanos, config.takeOverNanos());
    }

    /// The next epoch; empty while no set in force has a living majority, since no leader could serve.
    Optional<Change.EpochGiven> next(
            PartitionId partition,
            Placement placement,
            PartitionState state,
            List<NodeId> preference,
            Optional<PartitionReport> report) {
        boolean isStalled = !isWithoutLeader(state);
        for (ReplicaSet set : setsInForce(state)) {
            if (!choice.hasLivingMajority(set)) continue;
            List<NodeId> candidates = new ArrayList<>(set.nodes());
            // The leader has had its chance with this very set.
            if (isStalled && set.equals(state.current()))
                candidates.remove(state.leader().orElseThrow().node());
            candidates.removeIf(node -> !choice.isLiving(node));
            if (candidates.stream().allMatch(node -> trust.diskOf(node).isSpent()))
                candidates = amongSpent(candidates, state, report);
            else candidates = withoutLaggards(partition, candidates);
            Optional<ProcessId> chosen = choice.choose(placement, candidates, preference);
            if (chosen.isEmpty()) continue;
            if (isStalled) trust.stalled(state.leader().orElseThrow().node());
            choice.moved(placement, state.leader(), chosen.get());
            return Optional.of(new Change.EpochGiven(partition, state.epoch() + 1, chosen.get(), set));
        }
        return Optional.empty();
    }

    /// A replica that has not caught up within the time of a takeover leads only if no other one with room can.
    private List<NodeId> withoutLaggards(PartitionId partition, List<NodeId> candidates) {
        List<NodeId> close = candidates.stream()
                .filter(node -> !laggards.isBehind(partition, node, config.takeOverNanos()))
                .toList();
        return close.stream().allMatch(node -> trust.diskOf(node).isSpent()) ? candidates : close;
    }

    /// A spent replica gets no snapshot, so it may be unable to take over. Those that were caught up come first.
    /// After a stall they take turns, so that each gets its chance.
    private List<NodeId> amongSpent(List<NodeId> spent, PartitionState state, Optional<PartitionReport> report) {
        if (isWithoutLeader(state)) {
            List<NodeId> caughtUp = report.stream()
                    .flatMap(its -> its.caughtUp().stream())
                    .filter(spent::contains)
                    .toList();
            return caughtUp.isEmpty() ? spent : caughtUp;
        }
        NodeId stalled = state.leader().orElseThrow().node();
        return spent.stream()
                .sorted(Comparator.comparing((NodeId node) -> node.compareTo(stalled) <= 0)
                        .thenComparing(Comparator.naturalOrder()))
                .limit(1)
                .toList();
    }

    /// The rebuild of a partition that has lost its majority for good; empty while a survivor does not answer, since
    /// that one may have the best copy.
    Optional<Change.Rebuilt> rebuild(
            PartitionId partition, Placement placement, PartitionState state, List<NodeId> preference) {
        List<NodeId> survivors = state.survivors(metadata.members());
        if (!survivors.stream().allMatch(choice::isLiving)) return Optional.empty();
        Optional<ProcessId> chosen = choice.choose(placement, survivors.isEmpty() ? preference : survivors, preference);
        chosen.ifPresent(leader -> choice.moved(placement, state.leader(), leader));
        return chosen.map(leader -> new Change.Rebuilt(partition, state.epoch(), leader));
    }

    private boolean isWithoutLeader(PartitionState state) {
        return state.leader()
                .filter(leader -> metadata.members().isRunning(leader) && !trust.isUnfitToLead(leader.node()))
                .isEmpty();
    }

    /// The set of the newest epoch, then the other one that an epoch may carry.
    private static List<ReplicaSet> setsInForce(PartitionState state) {
        List<ReplicaSet> sets = new ArrayList<>();
        sets.add(state.current());
        if (!state.current().equals(state.established())) sets.add(state.established());
        state.contender().filter(set -> !sets.contains(set)).ifPresent(sets::add);
        return sets;
    }
}
