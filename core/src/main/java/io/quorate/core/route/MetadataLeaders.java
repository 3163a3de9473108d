package io.quorate.core.route;

import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The leaders of the partitions, from the cluster's metadata.
///
/// @param metadata gives the newest metadata known to this node
/// @param self identity of this node
/// @param node this node, which knows which other nodes it hears
public record MetadataLeaders(Supplier<Metadata> metadata, NodeId self, Node node) implements Leaders {
    @Override
    public boolean hasEnded(ProcessId process) {
        return node.hasEnded(process);
    }

    @Override
    public boolean seemsEnded(ProcessId process) {
        return node.seemsEnded(process);
    }

    @Override
    public boolean isInTouch(NodeId other) {
        return node.isInTouch(other);
    }

    @Override
    public boolean isLost(NodeId other) {
        return !node.isAlive(other);
    }

    @Override
    public Optional<Leadership> of(int partition) {
        PartitionId id = PartitionId.of(partition);
        if (id.isLeaderless()) return replicaOf(id);
        return metadata.get()
                .placements()
                .find(id)
                .flatMap(state -> state.leader().map(leader -> leadership(id, leader, state.epoch())));
    }

    private Leadership leadership(PartitionId id, ProcessId process, long epoch) {
        return new Leadership(process, metadata.get().shardOf(id), epoch);
    }

    /// A node with a copy of its own asks no other node: that copy is no newer than its own, on whichever shard.
    @Override
    public Optional<Leadership> nearerCopy(int partition) {
        Distances distances = distances();
        PartitionId id = PartitionId.of(partition);
        boolean isOfOtherShard = metadata.get().shardOf(id) != node.shard().number();
        PartitionState state = distances.hasRegions() || isOfOtherShard
                ? metadata.get().placements().find(id).orElse(null)
                : null;
        if (state == null || state.leader().isEmpty()) return Optional.empty();
        if (state.copies().contains(self))
            return isOfOtherShard ? Optional.of(leadership(id, node.process(), state.epoch())) : Optional.empty();
        if (!distances.hasRegions()) return Optional.empty();
        NodeId leader = state.leader().get().node();
        long bound = node.isAlive(leader) ? distances.rank(leader) : Long.MAX_VALUE;
        return distances.nearestFirst(state.copies()).stream()
                .filter(copy -> distances.rank(copy) < bound && node.isAlive(copy))
                .findFirst()
                .flatMap(metadata.get().members()::find)
                .map(member -> leadership(id, member.process(), state.epoch()));
    }

    @Override
    public Distances distances() {
        return node.distances();
    }

    /// A replica of a partition without a leader: this node if it has one, room and a right clock, else the nearest
    /// that it hears. Partitions differ in their first choice, which spreads the load.
    private Optional<Leadership> replicaOf(PartitionId id) {
        List<NodeId> replicas = new ArrayList<>(metadata.get().leaderless().replicasOf(id));
        if (!replicas.isEmpty()) Collections.rotate(replicas, id.number() % replicas.size());
        return replicas.stream()
                .filter(replica -> replica.equals(self) || node.isAlive(replica))
                .min(Comparator.comparing(node.replicas().disks()::isSpent)
                        .thenComparing(replica ->
                                replica.equals(self) == node.skewMillis().isPresent())
                        .thenComparingLong(distances()::rank))
                .flatMap(metadata.get().members()::find)
                .map(member -> leadership(id, member.process(), PartitionId.LEADERLESS_EPOCH));
    }

    @Override
    public Optional<String> directAddress(ProcessId process) {
        return address(process, false);
    }

    @Override
    public Optional<String> tlsDirectAddress(ProcessId process) {
        return address(process, true);
    }

    private Optional<String> address(ProcessId process, boolean isTls) {
        return metadata.get()
                .members()
                .find(process.node())
                .flatMap(member -> Addresses.of(member.description()))
                .flatMap(addresses -> addresses.forClusterClients(isTls))
                .map(Addresses.Endpoint::toString);
    }

    @Override
    public Optional<String> outage() {
        return new Outage(metadata.get(), node::isAlive).explanation();
    }

    @Override
    public String name(NodeId node) {
        return metadata.get()
                .members()
                .find(node)
                .map(member -> member.description().name())
                .orElseGet(() -> Leaders.super.name(node));
    }
}
