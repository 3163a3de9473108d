package io.quorate.core.backup;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.coordinator.Cuts;
import io.quorate.core.shard.partition.CutViews;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cluster as this node knows it now.
public interface KnownCluster {
    /// True if this node knows of every change that was decided before a moment.
    ///
    /// @param nanos the moment, by this process's monotonic clock
    boolean isKnownUntil(long nanos);

    /// The partitions of all tables, those of `default` last.
    List<Layout.Area> partitions();

    /// The map as it is now; empty if its spans never move.
    default Optional<SlotMap> fixedMap() {
        return Optional.empty();
    }

    /// True if no keys have moved since a map was [fixed][#fixedMap].
    default boolean isStill(Optional<SlotMap> map) {
        return map.map(SlotMap::spansIndex).equals(fixedMap().map(SlotMap::spansIndex));
    }

    /// True if the cluster takes cuts.
    default boolean hasCuts() {
        return false;
    }

    /// Takes a cut: see [Cuts#take].
    default void cut(Supplier<List<Integer>> partitions, Consumer<Cuts.Taken> then) {
        throw new IllegalStateException("this cluster takes no cuts");
    }

    /// The views of this node's copy of a partition; null if there is no copy.
    default @Nullable CutViews viewsOf(int partition) {
        return null;
    }

    /// The newest metadata.
    default Metadata metadata() {
        return Metadata.EMPTY;
    }

    /// The address of a node's copy of a partition.
    default ShardId shardOf(int partition, NodeId node) {
        return metadata().shardOf(PartitionId.of(partition), node);
    }

    /// The tables with their options.
    SortedMap<String, Table> tables();

    /// The nodes with a copy of a partition, in the order in which to ask them; empty if none is known.
    ///
    /// @param partition its number in the commit log
    List<NodeId> copies(int partition);

    /// The tables whose keys a partition holds, if it has too few living replicas; else none.
    default List<String> tablesInOutage(int partition) {
        return List.of();
    }

    /// The tables that have too few living replicas, and the ways out; empty if there are none.
    default Optional<String> outage() {
        return Optional.empty();
    }

    /// The name of a node, for people.
    String name(NodeId node);
}
