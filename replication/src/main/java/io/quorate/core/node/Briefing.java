package io.quorate.core.node;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.transport.Detours;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The first shard's knowledge of the cluster at one moment, for the other shards of its process. Never changed.
///
/// @param metadataUntilNanos the newest moment for which [#hasAllUntil] holds
record Briefing(
        Metadata metadata,
        OptionalLong metadataUntilNanos,
        Optional<NodeId> controller,
        long controllerEpoch,
        List<NodeId> voters,
        Map<NodeId, Peer> peers,
        OptionalLong skewMillis,
        PeerClocks peerClocks,
        Distances distances,
        Detours.Ways ways)
        implements ClusterSight {
    /// What a shard knows before its first briefing.
    static final Briefing NONE = new Briefing(
            Metadata.EMPTY,
            OptionalLong.empty(),
            Optional.empty(),
            0,
            List.of(),
            Collections.emptyMap(),
            OptionalLong.empty(),
            new PeerClocks(0, List.of()),
            Distances.NONE,
            new Detours.Ways(Collections.emptySortedMap(), Collections.emptySortedSet()));

    /// The failure detector's findings about another node.
    record Peer(Verdict verdict, long start, boolean hasEnded) {}

    @Override
    public boolean hasAllUntil(long nanos) {
        return metadataUntilNanos.isPresent() && metadataUntilNanos.getAsLong() - nanos >= 0;
    }

    @Override
    public Optional<Verdict> verdict(NodeId node) {
        return Optional.ofNullable(peers.get(node)).map(Peer::verdict);
    }

    @Override
    public long startOf(NodeId node) {
        Peer peer = peers.get(node);
        return peer == null ? 0 : peer.start();
    }

    @Override
    public boolean hasEnded(NodeId node) {
        Peer peer = peers.get(node);
        return peer != null && peer.hasEnded();
    }
}
