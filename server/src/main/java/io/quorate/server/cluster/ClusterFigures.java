package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.LeaderlessPlacement;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Reign;
import io.quorate.core.membership.ClockReading;
import io.quorate.core.node.Node;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.TableFigures;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Figures of a cluster as known to one node, for alerts and dashboards.
///
/// @param members all nodes except removed ones
/// @param hearsMajority whether the node and the members that it hears are a majority
/// @param isController whether the node is the controller
/// @param metadataIndex number of metadata changes known to the node
/// @param partitions number of partitions
/// @param leaderless partitions that were never given a leader, or whose leader is suspected
/// @param changing partitions whose replica set is being changed
/// @param shortOfCopies partitions with fewer replicas than their table requires, without those on dead nodes
/// @param epochs epochs handed out so far, over all partitions: one for each leader change
/// @param servedHere partitions that the node leads and serves
/// @param ignored messages between replicas that the node has ignored since its start, by reason
/// @param leaderlessTables figures of the tables without leaders of which the node has copies, by name
/// @param names the name of each node
public record ClusterFigures(
        List<MemberFigures> members,
        boolean hearsMajority,
        boolean isController,
        boolean isUpgrading,
        long metadataIndex,
        int partitions,
        int leaderless,
        int changing,
        int shortOfCopies,
        long epochs,
        int servedHere,
        Map<Reception, Long> ignored,
        SortedMap<String, LeaderlessFigures> leaderlessTables,
        Map<NodeId, String> names) {

    /// The name of a node, or its identity if it is unknown.
    public String nameOf(NodeId node) {
        return names.getOrDefault(node, node.toString());
    }

    /// The way of the bytes between two nodes.
    public enum Way {
        WITHIN_ZONE,
        BETWEEN_ZONES,
        BETWEEN_REGIONS;

        static Way of(Description one, Description other) {
            if (!one.region().equals(other.region())) return BETWEEN_REGIONS;
            return one.zone().equals(other.zone()) ? WITHIN_ZONE : BETWEEN_ZONES;
        }
    }

    /// The traffic between the reporting node and a member, after compression.
    public record Link(Way way, long sentBytes, long receivedBytes, long sentFrames) {}

    /// Figures of one member.
    ///
    /// @param state `member`, `front-end`, `spare` or `leaving`
    /// @param isSuspected whether the reporting node suspects the member
    /// @param leads partitions whose assigned leader is the member
    /// @param lagEntries log entries that the member lacks, in all partitions led by the reporting node
    /// @param clock the member's clock against that of the reporting node, if the member is heard
    /// @param link empty for the reporting node
    public record MemberFigures(
            String name,
            String region,
            String zone,
            String state,
            boolean isSuspected,
            int leads,
            long lagEntries,
            Optional<ClockReading> clock,
            Optional<Link> link) {}

    /// Collects the figures. On the shard's thread.
    public static ClusterFigures of(ClusterNode cluster) {
        return cluster.halted(() -> new Count(cluster.first()).all());
    }

    /// Counts in one pass over the partitions, then one over the members.
    private static final class Count {
        private final ClusterNode cluster;
        private final NodeId self;
        private final Node node;
        private final Metadata metadata;
        private final Map<NodeId, Integer> leads = new HashMap<>();
        private final Map<NodeId, Long> lag = new HashMap<>();
        private int partitions;
        private int leaderless;
        private int changing;
        private int shortOfCopies;
        private int servedHere;
        private long epochs;

        Count(ClusterNode cluster) {
            this.cluster = cluster;
            self = cluster.self();
            node = cluster.node();
            metadata = node.metadata();
        }

        ClusterFigures all() {
            metadata.placements().forEach(this::add);
            List<MemberFigures> members = metadata.members().byId().values().stream()
                    .filter(member -> !member.is(Member.State.REMOVED))
                    .map(this::figures)
                    .toList();
            boolean isController = node.controller().filter(self::equals).isPresent();
            return new ClusterFigures(
                    members,
                    node.hearsMajority(),
                    isController,
                    cluster.isUpgrading(),
                    metadata.index(),
                    partitions,
                    leaderless,
                    changing,
                    shortOfCopies,
                    epochs,
                    servedHere,
                    ignored(),
                    leaderlessTables(),
                    metadata.members().byId().values().stream()
                            .collect(Collectors.toMap(
                                    Member::id, member -> member.description().name())));
        }

        private Map<Reception, Long> ignored() {
            Map<Reception, Long> all = new EnumMap<>(Reception.class);
            for (ClusterNode shard : cluster.shards())
                shard.node().replicas().ignored().forEach((why, count) -> all.merge(why, count, Long::sum));
            return all;
        }

        private SortedMap<String, LeaderlessFigures> leaderlessTables() {
            SortedMap<String, LeaderlessFigures> all = new TreeMap<>();
            SortedMap<Integer, Hosted> copies = new TreeMap<>();
            for (ClusterNode shard : cluster.shards())
                copies.putAll(shard.node().replicas().partitions());
            copies.forEach((code, copy) -> {
                LeaderlessPlacement placement =
                        metadata.leaderless().byId().get(PartitionId.of(code).placement());
                if (placement == null) return;
                var figures = new TableFigures();
                copy.measured(placement.table(), figures);
                figures.leaderless()
                        .ifPresent(its -> all.computeIfAbsent(placement.table(), _ -> new LeaderlessFigures())
                                .add(its));
            });
            return all;
        }

        private void add(PartitionId id, PartitionState state) {
            partitions++;
            epochs += state.epoch();
            Optional<NodeId> leader = state.leader().map(ProcessId::node);
            leader.ifPresent(its -> leads.merge(its, 1, Integer::sum));
            if (leader.isEmpty() || node.suspects(leader.get())) leaderless++;
            if (state.isChanging()) changing++;
            long copies = state.established().nodes().stream()
                    .filter(each -> !metadata.members().conditionOf(each).isDead())
                    .count();
            if (copies < wantedCopies(id)) shortOfCopies++;
            Reign reign = cluster.reignOf(id, state).orElse(null);
            if (reign == null) return;
            if (reign.isServing()) servedHere++;
            for (NodeId follower : state.current().nodes()) {
                if (!follower.equals(self)) lag.merge(follower, reign.lagEntries(follower), Long::sum);
            }
        }

        private int wantedCopies(PartitionId id) {
            Placement placement = metadata.placements().byId().get(id.placement());
            return placement == null ? 0 : placement.of().n();
        }

        private MemberFigures figures(Member member) {
            return new MemberFigures(
                    member.description().name(),
                    member.description().region(),
                    member.description().zone(),
                    member.stateName(),
                    node.suspects(member.id()),
                    leads.getOrDefault(member.id(), 0),
                    lag.getOrDefault(member.id(), 0L),
                    cluster.clockOf(member.id()),
                    linkTo(member));
        }

        private Optional<Link> linkTo(Member member) {
            return metadata.members()
                    .find(self)
                    .flatMap(own -> cluster.links().stream()
                            .filter(link ->
                                    !member.id().equals(self) && link.node().equals(Optional.of(member.id())))
                            .findFirst()
                            .map(link -> new Link(
                                    Way.of(own.description(), member.description()),
                                    link.bytesSent(),
                                    link.bytesReceived(),
                                    link.framesSent())));
        }
    }
}
