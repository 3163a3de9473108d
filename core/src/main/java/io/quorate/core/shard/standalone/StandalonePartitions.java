package io.quorate.core.shard.standalone;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.command.table.Lateness;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.bulk.BulkRequests;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.TargetResolver;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.TableSite;
import io.quorate.core.shard.watermark.Watermarks;
import io.quorate.core.table.Table;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Optional;

/// A single node's only partition, with all slots. Commands may use several keys, or all, as in Redis without a
/// cluster.
final class StandalonePartitions implements Partitions, TargetResolver {
    private final StandaloneTables tables;
    private final List<Partition> all;
    private final long origin;
    private final long identity;

    StandalonePartitions(Partition partition, StandaloneTables tables, long origin, long identity) {
        this.identity = identity;
        this.origin = origin;
        this.tables = tables;

        all = List.of(partition);
    }

    @Override
    public FeedMap feeds() {
        return tables.feeds(origin);
    }

    @Override
    public long origin() {
        return origin;
    }

    @Override
    public long identity() {
        return identity;
    }

    @Override
    public int era() {
        return HybridTime.era(all.getFirst().latestTime());
    }

    @Override
    public Target targetOf(Request request) {
        Command command = request.command();
        boolean isOfKeys = request.isExec() || command.mayWrite() || command.is(Command.Flag.READONLY);
        if (!isOfKeys && command.keys().isEmpty()) {
            return Watermarks.isWhole(command) ? tables.targetOfTime() : tables.targetOfNoKey();
        }
        if (tables.hasUnserved())
            MultiState.partsOf(request).forEach(part -> requireServed(part.command(), part.arguments()));
        if (tables.isDefaultAlone()) return tables.target();
        List<byte[]> keys = request.options().withKeys(MultiState.keysOf(request));
        return keys.isEmpty() ? tables.targetOfAll() : tables.targetOf(keys);
    }

    @Override
    public void requireServed(Command command, byte[][] arguments) {
        if (!tables.hasUnserved() || !Keyspace.maySpan(command)) return;
        tables.refuseUnserved(command.reach()
                .map(finder -> finder.of(arguments))
                .orElse(Reach.READS_ALL)
                .pattern());
    }

    @Override
    public Target targetIn(int partition, Command command) {
        if (BulkRequests.hasToken(command)) return tables.targetOfAll();
        throw new IllegalStateException("no other node asks this one for " + command.name());
    }

    @Override
    public Optional<TableSite> siteOf(String table) {
        var all = new Layout.Area(Partitions.ONLY, 0, HashSlot.COUNT);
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
    public boolean isOrdered(Table table) {
        return tables.order().isComplete(table.name());
    }

    @Override
    public boolean hasSalt() {
        return tables.hasSalt();
    }

    @Override
    public boolean keepsArrivals(byte[] key) {
        return tables.isOfNamed(key);
    }

    @Override
    public void requireArrivals(String table, int partition) {
        byte[] key = Lateness.prefixOf(table);
        boolean isThere = tables.targetOf(List.of(key)).tables().equals(table);
        if (!isThere) throw new Refusal(Lateness.noTable(table));
    }

    @Override
    public String nameOf(NodeId node) {
        return "this node";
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
