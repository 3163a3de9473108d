package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Reign;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.Node;
import io.quorate.core.partition.KeySpan;
import io.quorate.server.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// A node's view of its cluster in JSON, for `/cluster`.
///
/// Members and partitions come from the metadata. The node itself adds which members it hears, and the lag of the
/// followers of partitions that it leads.
public final class ClusterView {
    private static final String ITSELF = "itself";

    private final ClusterNode cluster;
    private final NodeId self;
    private final Node node;
    private final Metadata metadata;
    private final long nowNanos;
    /// The intended placement of replicas.
    private final Ring ring;

    private ClusterView(ClusterNode cluster) {
        this.cluster = cluster;
        self = cluster.self();
        node = cluster.node();
        nowNanos = cluster.monotonicNanos();
        metadata = node.metadata();
        ring = new Ring(metadata.members().takingPart(), metadata.partitioning());
    }

    /// The view as JSON. On the shard's thread.
    public static String of(ClusterNode shard) {
        return shard.halted(() -> ofFirst(shard.first()));
    }

    private static String ofFirst(ClusterNode node) {
        var view = new ClusterView(node);
        Map<String, Object> all = view.all();
        all.put("clock-alarms", node.clockAlarm());
        all.put("member-alarms", node.memberAlarms());
        all.put("alarms", node.allAlarms());
        return JsonText.of(all);
    }

    private Map<String, Object> all() {
        Map<String, Object> all = new TreeMap<>();
        all.put("cluster", Long.toHexString(metadata.clusterId()));
        all.put("asked", name(self));
        all.put("index", metadata.index());
        all.put("level", metadata.level());
        all.put("shards", metadata.shards().count());
        node.controller().ifPresent(controller -> all.put("controller", name(controller)));
        all.put("hears-majority", node.hearsMajority());
        List<Map<String, Object>> members = new ArrayList<>();
        for (Member member : metadata.members().byId().values()) members.add(member(member));
        all.put("members", members);
        List<Map<String, Object>> partitions = new ArrayList<>();
        metadata.placements().forEach((id, state) -> partitions.add(partition(id, state)));
        all.put("partitions", partitions);
        all.put("leaderless-out-of-place", leaderlessOutOfPlace());
        return all;
    }

    /// Number of partitions without a leader whose replicas move, or still include a removed node.
    private int leaderlessOutOfPlace() {
        return (int) metadata.leaderless().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .filter(seating -> seating.isChanging()
                        || !seating.last().nodes().stream().allMatch(metadata.members()::isPresent))
                .count();
    }

    private Map<String, Object> member(Member member) {
        Map<String, Object> its = new TreeMap<>();
        its.put("name", member.description().name());
        its.put("id", member.id().toString());
        its.put("start", member.start());
        its.put("zone", member.description().zone());
        its.put("region", member.description().region());
        its.put("level", member.description().level());
        its.put("shards", member.description().shardCount());
        member.description().commit().ifPresent(commit -> its.put("commit", commit));
        its.put("state", member.stateName());
        its.put("weight", member.description().weight());
        its.put("condition", member.condition().name().toLowerCase(Locale.ROOT));
        Addresses.of(member.description()).ifPresent(addresses -> {
            its.put("plain", addresses.forClients(false).map(Object::toString).orElse(""));
            its.put(
                    "direct",
                    addresses.forClusterClients(false).map(Object::toString).orElse(""));
            addresses.tls().ifPresent(tls -> its.put("tls", tls.toString()));
            addresses.tlsDirect().ifPresent(tls -> its.put("tls-direct", tls.toString()));
            its.put("peer", addresses.peer().toString());
        });
        if (member.id().equals(self)) its.put("sight", ITSELF);
        node.membership().verdict(member.id()).ifPresent(verdict -> its.putAll(seen(verdict)));
        return its;
    }

    private Map<String, Object> seen(Verdict verdict) {
        Map<String, Object> its = new TreeMap<>();
        its.put("sight", verdict.sight().name().toLowerCase(Locale.ROOT));
        its.put("seen-so-for-millis", TimeUnit.NANOSECONDS.toMillis(nowNanos - verdict.sinceNanos()));
        its.put("phi", Math.round(10 * verdict.phi()) / 10.0);
        its.put("heard-by", names(verdict.heardBy()));
        return its;
    }

    private Map<String, Object> partition(PartitionId id, PartitionState state) {
        Map<String, Object> its = new TreeMap<>();
        its.put("partition", id.toString());
        Optional<KeySpan> span = metadata.placements()
                .spanOf(id)
                .filter(_ -> !metadata.placements().isCommon(id));
        its.put("first-slot", span.map(KeySpan::firstSlot).orElse(0));
        its.put("slot-count", span.map(KeySpan::slotCount).orElse(0));
        its.put("shard", metadata.shardOf(id));
        its.put("epoch", state.epoch());
        state.leader().ifPresent(leader -> its.put("leader", name(leader.node())));
        its.put("replicas", names(state.current().nodes()));
        state.learner().ifPresent(learner -> its.put("learner", name(learner)));
        if (!state.followers().isEmpty()) its.put("followers", names(state.followers()));
        its.put("in-place", isInPlace(id, state));
        cluster.reignOf(id, state).ifPresent(reign -> {
            its.put("serving", reign.isServing());
            its.put("lag", lag(reign, state));
        });
        return its;
    }

    /// True if the partition has its intended replicas, and none of them is moving. While one of them is silent,
    /// members may keep further copies.
    private boolean isInPlace(PartitionId id, PartitionState state) {
        Placement placement = metadata.placements().byId().get(id.placement());
        if (placement == null || state.isChanging()) return false;
        List<NodeId> wanted = ring.replicas(placement, id.number());
        List<NodeId> has = state.established().nodes();
        return has.containsAll(wanted)
                && (has.size() == wanted.size()
                        || !wanted.stream().allMatch(node::isAlive)
                                && has.stream()
                                        .allMatch(each -> wanted.contains(each)
                                                || node.isAlive(each)
                                                        && metadata.members().takesPart(each)));
    }

    private List<Map<String, Object>> lag(Reign reign, PartitionState state) {
        List<NodeId> followers = new ArrayList<>(state.current().nodes());
        followers.remove(self);
        followers.addAll(state.nonVoters());
        List<Map<String, Object>> lag = new ArrayList<>();
        for (NodeId follower : followers) {
            lag.add(new TreeMap<>(Map.of("node", name(follower), "entries", reign.lagEntries(follower))));
        }
        return lag;
    }

    private List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(this::name).toList();
    }

    /// A node's name, or its identity if the node is unknown.
    private String name(NodeId id) {
        return metadata.members()
                .find(id)
                .map(member -> member.description().name())
                .orElseGet(id::toString);
    }
}
