package io.quorate.core.leaderless;

import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Conflict;
import org.jspecify.annotations.Nullable;

/// Finds the keys that exist among rows of a table without leaders, which it is given in order.
public final class KeyFinder {
    /// Null where values merge by type, and a key has many rows.
    private final @Nullable OneCell strings;

    private @Nullable KeyRows key;
    private Deadline deadline = Deadline.NONE;
    private boolean isFound;

    KeyFinder(@Nullable OneCell strings) {
        this.strings = strings;
    }

    /// A finder for a table with a conflict rule.
    public static KeyFinder of(Conflict conflict) {
        return new KeyFinder(
                switch (conflict) {
                    case LWW -> new LastWrite();
                    case SIBLINGS -> new Siblings();
                    case CRDT -> null;
                });
    }

    /// Takes the next row.
    ///
    /// @param now a hybrid time
    /// @return the key's type, such as [Head#SET], for the first row that shows the key to exist; else 0
    public int take(RowKey row, Cell cell, long now) {
        KeyRows its = keyOf(row);
        if (isFound) return 0;
        int type = typeOf(its, row, cell, now);
        isFound = type != 0;
        return type;
    }

    /// The row to go on with, behind the rest of a key that was found.
    ///
    /// @param next the row behind the last one
    RowKey skipFrom(RowKey next) {
        return isFound && key != null ? key.end() : next;
    }

    private KeyRows keyOf(RowKey row) {
        KeyRows its = key;
        if (its != null && its.has(row)) return its;
        its = new KeyRows(CellRow.keyOf(row));
        key = its;
        isFound = false;
        deadline = Deadline.NONE;
        return its;
    }

    private int typeOf(KeyRows its, RowKey row, Cell cell, long now) {
        if (strings != null) return strings.values(cell, now).isEmpty() ? 0 : Head.STRING;
        int type = its.typeOf(row);
        if (type == 0) deadline = Deadline.of(cell);
        return type != 0 && KeyState.isThere(its, row, cell, deadline, now) ? type : 0;
    }
}
