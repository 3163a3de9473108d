package io.quorate.core.runtime;

import io.quorate.core.backup.KnownCluster;
import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Node;
import io.quorate.core.shard.Transactions;
import io.quorate.core.shard.coordinator.Cuts;
import io.quorate.core.shard.partition.CutViews;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cluster as known to a node from its metadata.
///
/// @param map partitions from the same metadata
record KnownMetadata(NodeId self, Node node, SlotMap map, Transactions transactions) implements KnownCluster {
    @Override
    public Optional<SlotMap> fixedMap() {
        return Optional.of(map.fixed());
    }

    @Override
    public boolean hasCuts() {
        return map.hasTransactions();
    }

    @Override
    public void cut(Supplier<List<Integer>> partitions, Consumer<Cuts.Taken> then) {
        transactions.cuts().take(partitions, then);
    }

    @Override
    public @Nullable CutViews viewsOf(int partition) {
        return transactions.viewsOf(partition);
    }

    @Override
    public boolean isKnownUntil(long nanos) {
        return node.hasMetadataUntil(nanos);
    }

    @Override
    public List<Layout.Area> partitions() {
        return map.partitions().stream()
                .sorted(Comparator.comparing(area -> map.isOfDefault(area.partition())))
                .toList();
    }

    @Override
    public SortedMap<String, Table> tables() {
        return node.metadata().tables().opened();
    }

    @Override
    public Metadata metadata() {
        return node.metadata();
    }

    /// Replicas of a partition, in the order of preference for a backup: this node's own replica first, because it
    /// costs no traffic, then the nearest region, and there the leader last, because it has the most load.
    @Override
    public List<NodeId> copies(int partition) {
        PartitionId id = PartitionId.of(partition);
        if (id.isLeaderless()) {
            return node.metadata().leaderless().replicasOf(id).stream()
                    .sorted(Comparator.comparing((NodeId copy) -> !copy.equals(self))
                            .thenComparingLong(node.distances()::rank))
                    .toList();
        }
        Optional<PartitionState> state = node.metadata().placements().find(id);
        if (state.isEmpty()) return List.of();
        Optional<NodeId> leader = state.get().leader().map(process -> process.node());
        Comparator<NodeId> order = Comparator.comparing((NodeId copy) -> !copy.equals(self))
                .thenComparingLong(node.distances()::rank)
                .thenComparing(copy -> leader.filter(copy::equals).isPresent());
        return state.get().current().nodes().stream().sorted(order).toList();
    }

    @Override
    public List<String> tablesInOutage(int partition) {
        var outage = new Outage(node.metadata(), node::isAlive);
        PartitionId id = PartitionId.of(partition);
        return outage.has(id) || missesLocalQuorum(id)
                ? outage.tablesOf(id).stream().map(Table::name).toList()
                : List.of();
    }

    /// True if the silent replicas of a leaderless partition are enough to have acknowledged a write `AT local_quorum`.
    private boolean missesLocalQuorum(PartitionId id) {
        if (!id.isLeaderless() || !node.distances().hasRegions()) return false;
        List<NodeId> replicas = copies(id.code());
        return replicas.stream().filter(copy -> !node.isAlive(copy)).count()
                >= node.distances().smallestLocalQuorum(replicas);
    }

    @Override
    public Optional<String> outage() {
        return new Outage(node.metadata(), node::isAlive).explanationOfKeys();
    }

    @Override
    public String name(NodeId other) {
        return map.nameOf(other);
    }
}
