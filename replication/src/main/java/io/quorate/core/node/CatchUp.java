package io.quorate.core.node;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The conditions under which another node may stop after this process has started.
///
/// 1. This process and each running node hear each other directly.
/// 2. The controller is among them, and the metadata is recent and names this process. So a majority runs.
/// 3. Each replica on this shard is recent.
/// 4. No partition of this shard that should have a replica here waits for its second or third. This wait has
///    a bound, since a partition may be unable to grow.
///
/// Nodes that are down are not waited for, nor are partitions that have no majority without them.
///
/// @param isInTouch whether another node and this one say that they hear each other
record CatchUp(ProcessId self, Replicas replicas, ClusterSight sight, Predicate<NodeId> isInTouch, Patience patience) {
    /// The bound of condition 4. It counts from the first wait, and anew while this node receives a missing copy.
    static final class Patience {
        private static final long NANOS = 30_000_000_000L;

        private boolean hasBegun;
        private long sinceNanos;

        private boolean lasts(long nowNanos, boolean isReceiving) {
            if (!hasBegun || isReceiving) sinceNanos = nowNanos;
            hasBegun = true;
            return nowNanos - sinceNanos < NANOS;
        }
    }

    /// Greatest age of a recent state. Under load no replica is ever level with its leader, and [Marks] overstate the
    /// age by up to a second.
    private static final long AGE_NANOS_MAX = 2_000_000_000L;

    /// A mark takes a question, the end of a round of confirmations, and another such round.
    private static final int MARK_ROUND_TRIPS = 3;

    /// The fewest replicas of which one may stop.
    private static final int SAFE_COUNT = 3;

    /// The first condition that is not met, in words for an operator; empty if all are met.
    Optional<String> lack(long nowNanos) {
        Metadata metadata = sight.metadata();
        if (metadata.members()
                .find(self.node())
                .filter(own -> own.start() > self.start())
                .isPresent())
            return Optional.of("this node's folder was put back to an older state: start it with an empty one");
        List<String> unreached = new ArrayList<>();
        for (Member member : metadata.members().byId().values()) {
            if (isRunning(member.id()) && !isReached(member.id()))
                unreached.add(member.description().name());
        }
        if (!unreached.isEmpty()) return Optional.of("not connected with " + String.join(", ", unreached));
        if (sight.controller().filter(this::isRunning).isEmpty()) {
            return Optional.of("not connected with a majority of the nodes");
        }
        long recentNanos = nowNanos
                - AGE_NANOS_MAX
                - MARK_ROUND_TRIPS * replicas.distances().farthestNanos();
        if (!sight.hasAllUntil(recentNanos) || !metadata.members().isRunning(self)) {
            return Optional.of("the cluster's metadata is behind");
        }
        List<PartitionId> behind = new ArrayList<>();
        metadata.placements().forEach((id, state) -> {
            if (metadata.shardOf(id) == replicas.shard().number()
                    && isAwaited(state.current())
                    && !hasAllUntil(id, recentNanos)) behind.add(id);
        });
        String cause = replicas.disks().isSpent(self.node()) ? ", because this node's disk is full" : "";
        if (!behind.isEmpty()) return Optional.of("partitions behind: " + behind.size() + cause);
        long shortCount = shortCount(metadata);
        return shortCount == 0 || !patience.lasts(nowNanos, isReceiving(metadata))
                ? Optional.empty()
                : Optional.of("partitions short of replicas: " + shortCount);
    }

    /// True if a short partition of any shard has its learner here. Others may wait for their turn behind it.
    private boolean isReceiving(Metadata metadata) {
        return metadata.placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .anyMatch(state -> state.established().size() < SAFE_COUNT
                        && state.learner().equals(Optional.of(self.node())));
    }

    private long shortCount(Metadata metadata) {
        Map<PartitionId, ReplicaSet> small = new TreeMap<>();
        metadata.placements().forEach((id, state) -> {
            ReplicaSet set = state.established();
            if (set.size() < SAFE_COUNT
                    && metadata.shardOf(id) == replicas.shard().number()
                    && set.nodes().stream().allMatch(this::isRunning)) small.put(id, set);
        });
        if (small.isEmpty()) return 0;
        Ring ring = Ring.of(metadata);
        return small.entrySet().stream()
                .filter(each -> {
                    Placement placement = Objects.requireNonNull(
                            metadata.placements().byId().get(each.getKey().placement()));
                    List<NodeId> wanted = ring.replicas(placement, each.getKey().number());
                    return wanted.contains(self.node())
                            && each.getValue().size()
                                    < wanted.stream().filter(this::isRunning).count();
                })
                .count();
    }

    /// True if any node hears a node, even if this process has never done so.
    private boolean isRunning(NodeId node) {
        return node.equals(self.node())
                || sight.verdict(node).filter(CatchUp::isHeardByAny).isPresent();
    }

    private static boolean isHeardByAny(Verdict verdict) {
        return verdict.isAlive() || !verdict.heardBy().isEmpty();
    }

    private boolean isReached(NodeId node) {
        return node.equals(self.node()) || isInTouch.test(node);
    }

    private boolean isAwaited(ReplicaSet set) {
        return set.contains(self.node())
                && set.nodes().stream().filter(this::isRunning).count() >= set.majority();
    }

    private boolean hasAllUntil(PartitionId id, long nanos) {
        HostedReplica hosted = replicas.replica(id.code());
        return hosted != null && hosted.hasAllUntil(nanos);
    }
}
