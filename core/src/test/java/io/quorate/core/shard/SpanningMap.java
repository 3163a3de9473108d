package io.quorate.core.shard;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.util.List;

/// The partitions of [ShardCluster#MAP] with one table, in a cluster that has transactions.
record SpanningMap(Table table) implements SlotMap {
    /// @param options those of the table `default`
    static SpanningMap with(String... options) {
        return new SpanningMap(TableOptions.created("default", List.of(options)));
    }

    @Override
    public Table tableOf(byte[] key) {
        return table;
    }

    @Override
    public int partitionOf(Table its, int slot) {
        return ShardCluster.partitionOf(slot);
    }

    @Override
    public boolean isOfDefault(int partition) {
        return true;
    }

    @Override
    public List<Layout.Area> partitions() {
        return ShardCluster.MAP.partitions();
    }

    @Override
    public List<Table> tablesOf(int partition) {
        return List.of(table);
    }

    @Override
    public KnownTables knownTables() {
        return new KnownTables(1, 0, List.of(new KnownTables.Entry(table, 0, 0, false)), partitions());
    }

    @Override
    public boolean hasTransactions() {
        return true;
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
