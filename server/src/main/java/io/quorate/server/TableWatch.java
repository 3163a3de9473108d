package io.quorate.server;

import io.quorate.core.command.Refusal;
import io.quorate.core.shard.cache.Caches;
import io.quorate.core.shard.feed.ChangeFeeds;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import io.quorate.server.stats.TableUse;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Keeps a shard's figures of the tables with leaders, and the alarms about full ones.
final class TableWatch {
    private volatile SortedMap<String, TableUse> uses = Collections.emptySortedMap();

    /// On the shard's thread, while it serves.
    void look(TableCatalog catalog, Caches caches, ChangeFeeds feeds) {
        SortedMap<String, Table> tables = new TreeMap<>();
        try {
            for (TableCatalog.Listed each : catalog.tables())
                tables.put(each.table().name(), each.table());
        } catch (Refusal _) {
            return; // the node does not know its cluster yet
        }
        Map<String, Long> sampled = new HashMap<>();
        catalog.distribution()
                .weigh((prefix, bytes) ->
                        sampled.merge(tables.containsKey(prefix) ? prefix : TableName.DEFAULT, bytes, Long::sum));
        SortedMap<String, TableUse> now = new TreeMap<>();
        tables.forEach((name, table) -> {
            if (table.quorum().isPresent()) return;
            long bytes = table.capacity().isBounded() ? caches.ledBytes(name) : sampled.getOrDefault(name, 0L);
            now.put(
                    name,
                    new TableUse(
                            bytes,
                            caches.evictedCount(name),
                            table.capacity().bytesMax(),
                            caches.isFull(name),
                            feeds.figuresOf(name)));
        });
        uses = now;
    }

    /// By the name of the table. Any thread may call.
    SortedMap<String, TableUse> uses() {
        return uses;
    }

    /// Any thread may call.
    Stream<String> alarms() {
        return uses.entrySet().stream()
                .filter(each -> each.getValue().isFull())
                .map(each -> "table " + each.getKey()
                        + " is full, and refuses new data: delete keys, or raise its quota with `TABLE ALTER "
                        + each.getKey() + " max-bytes=...`");
    }
}
