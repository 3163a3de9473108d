package io.quorate.core.shard;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Layout;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.command.table.Lateness;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.table.Table;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Optional;

/// A single node's only partition, with all slots. Commands may use several keys, or all, as in Redis without a
/// cluster.
final class OnePartition implements Partitions {
    private final OwnTables tables;
    private final TransactionCommands transactionCommands;
    private final List<Partition> all;
    private final long origin;

    OnePartition(Partition partition, OwnTables tables, TransactionCommands transactionCommands, long origin) {
        this.origin = origin;
        this.tables = tables;
        this.transactionCommands = transactionCommands;
        all = List.of(partition);
    }

    @Override
    public long origin() {
        return origin;
    }

    @Override
    public int era() {
        return HybridTime.era(all.getFirst().latestTime());
    }

    @Override
    public Target targetOf(Connection connection, Command command, byte[][] arguments, RequestOptions terms) {
        boolean isExec = transactionCommands.isExec(command);
        boolean isOfKeys = isExec || command.mayWrite() || command.is(Command.Flag.READONLY);
        if (!isOfKeys && command.keys().isEmpty()) {
            return Watermarks.isWhole(command) ? tables.targetOfTime() : tables.targetOfNoKey();
        }
        if (tables.isDefaultAlone()) return tables.target();
        List<byte[]> keys =
                terms.guards().withLock(isExec ? TransactionCommands.keysOf(connection) : command.keysOf(arguments));
        return keys.isEmpty() ? tables.targetOfAll() : tables.targetOf(keys);
    }

    @Override
    public Target targetIn(int partition, Command command) {
        if (BulkTargets.hasToken(command)) return tables.targetOfAll();
        throw new IllegalStateException("no other node asks this one for " + command.name());
    }

    @Override
    public Optional<TableSite> siteOf(String table) {
        var all = new Layout.Area(Shard.ONLY_PARTITION, 0, HashSlot.COUNT);
        return tables.tables().stream()
                .filter(listed -> listed.table().name().equals(table))
                .findFirst()
                .map(_ -> new TableSite(List.of(all), Optional.empty(), 0));
    }

    @Override
    public Table tableOf(byte[] key) {
        return tables.tableOf(key);
    }

    @Override
    public boolean keepsArrivals(byte[] key) {
        return tables.isOfNamed(key);
    }

    @Override
    public Optional<String> whyNoArrivals(String table, int partition) {
        byte[] key = Lateness.prefixOf(table);
        boolean isThere = tables.targetOf(List.of(key)).tables().equals(table);
        return isThere ? Optional.empty() : Optional.of(Lateness.noTable(table));
    }

    @Override
    public long version() {
        return tables.version();
    }

    @Override
    public Iterable<Partition> all() {
        return all;
    }

    @Override
    public KnownTables knownTables() {
        return tables.known();
    }

    @Override
    public PartitionLog logOf(int partition) {
        return all.getFirst().log();
    }
}
