package io.quorate.core.shard.standalone;

import io.quorate.core.partition.KeyScope;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The change feeds of a single node's tables. Their row lies beside that of the tables, and is written with it.
final class StandaloneFeeds {
    static final RowKey ROW = new RowKey(new byte[] {RowKey.META_SPACE, 'f', 'e', 'e', 'd', 's'});

    private Feeds feeds = Feeds.NONE;
    private List<Table> tables = List.of();

    /// Null until it is asked for after a change.
    private @Nullable FeedMap map = FeedMap.NONE;

    /// Takes the row as it is stored. The backup of a cluster has none.
    void load(Optional<byte[]> row) {
        feeds = row.map(bytes -> Feeds.decode(new ByteSource(bytes))).orElse(Feeds.NONE);
    }

    /// The feeds after a definition, which are also written to its transaction.
    ///
    /// @param random asked only if a feed may begin
    Feeds after(Definition definition, LongSupplier random, Transaction transaction) {
        Feeds changed = switch (definition) {
            case Definition.Created(Table table) -> following(table, random);
            case Definition.Adopted(Table table) -> following(table, random).renewed(TableName.DEFAULT);
            case Definition.Altered(Table table) -> following(table, random);
            case Definition.Dropped dropped -> feeds.without(dropped.name());
        };
        if (changed.equals(Feeds.NONE)) return changed;
        var sink = new ByteSink(Long.BYTES);
        changed.encode(sink);
        transaction.putRow(ROW, sink.toByteArray());
        return changed;
    }

    private Feeds following(Table table, LongSupplier random) {
        return feeds.following(table, table.changes().isOff() ? 0 : random.getAsLong());
    }

    /// Takes the feeds that were written.
    void become(Feeds written) {
        feeds = written;
    }

    /// Takes all tables, `default` included. Those from a cluster's backup get the same feeds at each start.
    void follow(List<Table> all) {
        tables = all;
        for (Table table : all) feeds = feeds.following(table, 0);
        map = feeds.equals(Feeds.NONE) ? FeedMap.NONE : null;
    }

    FeedMap map(long origin) {
        if (map != null) return map;
        map = new FeedMap(
                feeds,
                origin,
                tables.stream()
                        .map(table ->
                                new FeedMap.Entry(table, List.of(Partitions.ONLY), _ -> List.of(KeyScope.ALL), false))
                        .toList());
        return map;
    }
}
