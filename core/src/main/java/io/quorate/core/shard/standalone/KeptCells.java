package io.quorate.core.shard.standalone;

import io.quorate.core.leaderless.KeyFinder;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.shard.slots.ByPrefix;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Table;

/// Counts the keys of tables without leaders among the rows of a single node or of a backup, whose marks omit them.
public final class KeptCells {
    /// The row that defines the tables.
    public static final RowKey TABLES = StandaloneTables.ROW;

    private final ByPrefix<KeyFinder> finders = new ByPrefix<>();
    private final long time;
    private long keyCount;

    /// @param tables the value of the row [#TABLES]
    /// @param time the hybrid time at which keys must not have expired
    public KeptCells(byte[] tables, long time) {
        this.time = time;
        for (Table table : StandaloneTables.decode(tables).values()) {
            table.quorum().ifPresent(options -> finders.put(table.name(), KeyFinder.of(options.conflict())));
        }
    }

    /// Takes the next row of the space [CellRow#SPACE].
    public void take(RowKey row, byte[] value) {
        KeyFinder finder = finders.find(CellRow.keyOf(row));
        if (finder != null && finder.take(row, Cell.of(value), time) != 0) keyCount++;
    }

    public long keyCount() {
        return keyCount;
    }
}
