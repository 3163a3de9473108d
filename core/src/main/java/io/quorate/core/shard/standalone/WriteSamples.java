package io.quorate.core.shard.standalone;

import io.quorate.core.shard.partition.Target;
import io.quorate.core.table.TableFigures;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Measures how long a single node's writes wait for its disk: one write at a time, so that the others pay
/// nothing.
public final class WriteSamples {
    private final SortedMap<String, TableFigures> byTable = new TreeMap<>();
    /// Table of the write that is being measured; empty if there is none.
    private String table = "";

    private long lsn;
    private boolean isSynced;
    private long sinceNanos;

    /// Starts to measure a write that was carried out, and is acknowledged once the log has it.
    ///
    /// @param nowNanos asked only if this write is measured
    public void carriedOut(Target target, long recordLsn, LongSupplier nowNanos) {
        if (!table.isEmpty() || target.tables().isEmpty() || target.tables().contains(",")) return;
        table = target.tables();
        lsn = recordLsn;
        isSynced = target.demand().isSynced();
        sinceNanos = nowNanos.getAsLong();
    }

    /// Ends the measurement if the log has made the write durable.
    public void progressed(long syncedLsn, long writtenLsn, long nowNanos) {
        if (table.isEmpty() || lsn > (isSynced ? syncedLsn : writtenLsn)) return;
        byTable.computeIfAbsent(table, _ -> new TableFigures()).writes().record(nowNanos - sinceNanos);
        table = "";
    }

    /// Forgets all other tables, since new tables may get the names of dropped ones.
    public void keep(Set<String> tables) {
        byTable.keySet().retainAll(tables);
    }

    public TableFigures of(String name) {
        return byTable.getOrDefault(name, new TableFigures());
    }
}
