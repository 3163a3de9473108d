package io.quorate.sim.cluster.harness;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Durability;
import io.quorate.core.table.LeaderProof;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.stream.IntStream;

/// A slot map with one table, which holds all keys and never changes.
public record OneTable(Partitioning partitioning, Table table) implements SlotMap {
    public OneTable(Partitioning partitioning, Ack ack) {
        this(
                partitioning,
                new Table(
                        "default",
                        ack,
                        ReadLevel.LINEARIZABLE,
                        LeaderProof.CONFIRMED,
                        Durability.FSYNC,
                        PlacementClass.DEFAULT));
    }

    @Override
    public Table tableOf(byte[] key) {
        return table;
    }

    @Override
    public int partitionOf(Table table, int slot) {
        return id(partitioning.partitionOf(slot)).code();
    }

    @Override
    public boolean isOfDefault(int partition) {
        return true;
    }

    @Override
    public List<Layout.Area> partitions() {
        return IntStream.range(0, partitioning.count())
                .mapToObj(number ->
                        new Layout.Area(id(number).code(), partitioning.firstSlot(number), partitioning.slotCount()))
                .toList();
    }

    @Override
    public List<Table> tablesOf(int partition) {
        return List.of(table);
    }

    @Override
    public long version() {
        return 0;
    }

    @Override
    public List<TableEntry> underWay(int partition) {
        return List.of();
    }

    /// The identity of a partition of a cluster's first table.
    public static PartitionId id(int number) {
        return new PartitionId(1, number);
    }
}
