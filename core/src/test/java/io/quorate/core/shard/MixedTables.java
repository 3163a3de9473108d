package io.quorate.core.shard;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Durability;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The slot map of a cluster with table `default` and one table without leaders for each conflict rule: `lww`,
/// `siblings` and `crdt`.
final class MixedTables implements SlotMap {
    static final Table DEFAULT = Preset.STRONG.table(TableName.DEFAULT);
    static final List<Table> LEADERLESS =
            List.of(table("crdt", Conflict.CRDT), table("lww", Conflict.LWW), table("siblings", Conflict.SIBLINGS));

    private static Table table(String name, Conflict conflict) {
        int majority = Replication.Quorum.MAJORITY;
        return new Table(
                name,
                new Replication.Quorum(majority, majority, conflict, false),
                Durability.FSYNC,
                PlacementClass.DEFAULT);
    }

    @Override
    public Table tableOf(byte[] key) {
        String text = new String(key, StandardCharsets.UTF_8);
        return LEADERLESS.stream()
                .filter(table -> text.startsWith(table.name() + ":"))
                .findFirst()
                .orElse(DEFAULT);
    }

    @Override
    public int partitionOf(Table table, int slot) {
        int number = ShardCluster.partitionOf(slot);
        int place = LEADERLESS.indexOf(table);
        return place < 0 ? number : new PartitionId(PartitionId.LEADERLESS_MIN + place, number - 1).code();
    }

    @Override
    public boolean isOfDefault(int partition) {
        return !PartitionId.of(partition).isLeaderless();
    }

    @Override
    public List<Layout.Area> partitions() {
        List<Layout.Area> areas = new ArrayList<>();
        for (int number = 1; number <= ShardCluster.PARTITIONS; number++) {
            SlotRange slots = ShardCluster.slotsOf(number);
            areas.add(new Layout.Area(number, slots.first(), slots.count()));
            for (Table table : LEADERLESS) {
                areas.add(new Layout.Area(partitionOf(table, slots.first()), slots.first(), slots.count()));
            }
        }
        return areas;
    }

    @Override
    public List<Table> tablesOf(int partition) {
        PartitionId id = PartitionId.of(partition);
        return List.of(id.isLeaderless() ? LEADERLESS.get(id.placement() - PartitionId.LEADERLESS_MIN) : DEFAULT);
    }

    @Override
    public long version() {
        return 0;
    }

    @Override
    public List<TableEntry> underWay(int partition) {
        return List.of();
    }
}
