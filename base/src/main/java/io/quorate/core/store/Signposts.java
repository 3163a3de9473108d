package io.quorate.core.store;

import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Rows that earlier searches in the order of rows have found. The next search for such a row can start there
/// and ends at once.
///
/// Signposts are only hints: a reader checks the row itself. So they are not kept up to date, and all are
/// dropped when there are too many.
public final class Signposts {
    /// Most signposts, which take some megabytes of memory.
    private static final int COUNT_MAX = 1 << 15;
    /// Longest key that is remembered, here and in [Draws].
    static final int KEY_BYTES_MAX = 1_024;

    private final TreeSet<RowKey> rows = new TreeSet<>();

    Signposts() {}

    /// The next signpost at or behind a key; null if there is none.
    public @Nullable RowKey from(RowKey place) {
        return rows.ceiling(place);
    }

    /// Remembers a row, unless its key is longer than [#KEY_BYTES_MAX].
    public void add(RowKey row) {
        if (row.bytes().length > KEY_BYTES_MAX) return;
        if (rows.size() == COUNT_MAX) rows.clear();
        rows.add(row);
    }

    /// Removes a signpost whose row no longer exists.
    public void remove(RowKey row) {
        rows.remove(row);
    }
}
