package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.placement.Redundancy;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Regions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Chooses the next step from a partition's replica set to the wanted one: add a learner, count it as a replica once it
/// has caught up, then remove a replica that should not be there.
///
/// Replicas are added before others are removed, so there are never fewer copies than before, however long a step
/// takes.
record SetChange(Metadata metadata, Trust trust, LeaderChoice choice, Rules rules) {
    /// Completes a step that was begun; empty if none is under way, or it must wait.
    Optional<Change> continued(
            PartitionId partition, PartitionState state, PartitionReport report, List<NodeId> wanted) {
        if (state.contender().isPresent()) {
            return report.isServing()
                    ? Optional.of(new Change.Established(partition, state.epoch()))
                    : Optional.empty();
        }
        return state.learner().flatMap(learner -> {
            if (!wanted.contains(learner) || trust.isFailed(learner)) {
                return Optional.of(new Change.LearnerDropped(partition));
            }
            boolean isCaughtUp = report.caughtUp().contains(learner) || !rules.hold(Rule.CAUGHT_UP_BEFORE_COUNTING);
            ReplicaSet more = state.established().with(learner);
            if (!report.isServing() || !isCaughtUp || !choice.hasLivingMajority(more)) return Optional.empty();
            if (rules.strikes(Fault.DROPPED_LEARNER)) return Optional.of(new Change.LearnerDropped(partition));
            return Optional.of(epoch(partition, state, state.leader().orElseThrow(), more));
        });
    }

    /// Removes a replica if there are more than wanted; empty if there are not, or the step must wait.
    Optional<Change> removal(PartitionId partition, PartitionState state, PartitionReport report, List<NodeId> wanted) {
        if (state.isChanging() || !report.isServing() || state.established().size() <= wanted.size()) {
            return Optional.empty();
        }
        ProcessId leader = state.leader().orElseThrow();
        if (mustGrowFirst(partition, state, wanted)) return Optional.empty();
        return superfluous(partition, state, wanted)
                .filter(node -> !leader.node().equals(node)) // the leader hands over first
                .filter(node -> !isStillNeeded(node, state, report, wanted))
                .map(state.established()::without)
                .filter(choice::hasLivingMajority)
                .map(fewer -> epoch(partition, state, leader, fewer));
    }

    /// Adds a learner for a missing replica; empty if none is missing, or the step must wait.
    Optional<Change.LearnerAdded> addition(
            PartitionId partition, PartitionState state, PartitionReport report, List<NodeId> wanted) {
        boolean isComplete = state.established().size() > wanted.size() && !mustGrowFirst(partition, state, wanted);
        if (state.isChanging() || !report.isServing() || isComplete) return Optional.empty();
        List<NodeId> has = state.established().nodes();
        if (has.containsAll(wanted)) return Optional.empty();
        // A node with recent trouble is given a replica only if another node is leaving, gone or dead, or if the
        // partition lacks a copy, a zone or a region.
        Redundancy asked = of(wanted);
        boolean isUrgent = has.stream().anyMatch(this::isGoing)
                || !of(has).covers(asked) && rules.hold(Rule.SHORT_SET_GROWS_AT_ONCE);
        return wanted.stream()
                .filter(node -> !has.contains(node) && choice.isLiving(node))
                .filter(node -> isUrgent || trust.isSteady(node))
                .filter(node ->
                        !givesRegionMajority(partition, state.established().with(node), has, wanted))
                .min(Comparator.comparingInt(node ->
                        of(choice.living(state.established().with(node))).shortfall(asked)))
                .filter(_ -> !rules.strikes(Fault.POSTPONED_MOVE))
                .map(node -> new Change.LearnerAdded(partition, node));
    }

    /// True if every removal would break `survive=region`, so that a wanted replica has to join first.
    private boolean mustGrowFirst(PartitionId partition, PartitionState state, List<NodeId> wanted) {
        ReplicaSet set = state.established();
        return set.size() < ReplicaSet.NODES_MAX
                && !set.nodes().containsAll(wanted)
                && set.nodes().stream()
                        .filter(node -> !wanted.contains(node))
                        .allMatch(node -> givesRegionMajority(partition, set.without(node), set.nodes(), wanted));
    }

    /// True if the step to a next set would break `survive=region`, which the present and the wanted set both keep.
    private boolean givesRegionMajority(PartitionId partition, ReplicaSet next, List<NodeId> has, List<NodeId> wanted) {
        Placement placement = metadata.placements().byId().get(partition.placement());
        return placement != null
                && placement.of().regions().survive() == Regions.Survive.REGION
                && of(wanted).survivesRegion()
                && !Redundancy.hasMajorityInRegion(has, metadata.members())
                && Redundancy.hasMajorityInRegion(next.nodes(), metadata.members());
    }

    /// Changes the followers; empty if they are right. One that is to vote follows until it does, and so keeps its
    /// copy.
    ///
    /// @param voters the wanted replicas
    Optional<Change> following(
            PartitionId partition,
            PartitionState state,
            List<NodeId> wanted,
            List<NodeId> voters,
            Predicate<Change.LearnerAdded> hasRoom) {
        Set<NodeId> next = new TreeSet<>(state.followers());
        next.removeIf(node -> !wanted.contains(node)
                && (!voters.contains(node) || state.established().contains(node)));
        for (NodeId node : wanted) {
            if (next.size() == Regions.FOLLOWERS_MAX) break;
            if (state.involves(node) || choice.isLiving(node) && hasRoom.test(new Change.LearnerAdded(partition, node)))
                next.add(node);
        }
        List<NodeId> followers = List.copyOf(next);
        return followers.equals(state.followers())
                ? Optional.empty()
                : Optional.of(new Change.FollowersSet(partition, followers));
    }

    private boolean isGoing(NodeId node) {
        return metadata.members()
                .find(node)
                .filter(member -> member.is(Member.State.MEMBER) && !member.isDead())
                .isEmpty();
    }

    private Redundancy of(List<NodeId> nodes) {
        return Redundancy.of(nodes, metadata.members());
    }

    /// True if an up-to-date copy on a node that stays makes up for a wanted replica that is silent or behind.
    private boolean isStillNeeded(NodeId node, PartitionState state, PartitionReport report, List<NodeId> wanted) {
        List<NodeId> has = state.established().nodes();
        // A set that is too large takes no learner, so it must not wait if it has further steps to take.
        if (!has.containsAll(wanted) || has.stream().anyMatch(this::isGoing)) return false;
        NodeId leader = state.leader().orElseThrow().node();
        List<NodeId> fresh = new ArrayList<>(choice.living(state.established()));
        fresh.removeIf(each -> !each.equals(leader) && !report.caughtUp().contains(each));
        Redundancy needed = of(fresh).min(of(wanted)).numbers();
        fresh.remove(node);
        return !of(fresh).covers(needed) && rules.hold(Rule.REMOVAL_KEEPS_COPIES);
    }

    /// Lost nodes come first, then those that cost no zone or region. Among equals, failed nodes come before living
    /// ones, and the leader last. But a node whose removal would break `survive=region` comes after all others.
    private Optional<NodeId> superfluous(PartitionId partition, PartitionState state, List<NodeId> wanted) {
        ReplicaSet set = state.established();
        return set.nodes().stream()
                .filter(node -> !wanted.contains(node))
                .min(Comparator.comparing(
                                (NodeId node) -> givesRegionMajority(partition, set.without(node), set.nodes(), wanted))
                        .thenComparing(metadata.members()::isPresent)
                        .thenComparing(node -> choice.isLiving(node) || !isGoing(node))
                        .thenComparingInt(node -> rules.hold(Rule.REMOVAL_KEEPS_COPIES)
                                ? of(set.without(node).nodes()).shortfall(of(wanted))
                                : 0)
                        .thenComparing(choice::isLiving)
                        .thenComparing(node -> state.leader()
                                .filter(leader -> leader.node().equals(node))
                                .isPresent()));
    }

    private static Change epoch(PartitionId partition, PartitionState state, ProcessId leader, ReplicaSet set) {
        return new Change.EpochGiven(partition, state.epoch() + 1, leader, set);
    }
}
