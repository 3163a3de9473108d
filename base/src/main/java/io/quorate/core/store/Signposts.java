package io.quorate.core.store;

import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Rows that earlier searches in the order of rows have found. The next search for such a row can start there
/// and ends at once.
///
/// Signposts are only hints: a reader checks the row itself. So they are not kept up to date, and all are
/// dropped when there are too many.
public final class Signposts {
    /// Most memory of all signposts: some 30,000 with short keys.
    private static final int BYTES_MAX = 3 << 20;

    /// Memory of a signpost besides its key.
    private static final int ROW_BYTES = 64;
    /// Longest key that is remembered, here and in [Draws].
    static final int KEY_BYTES_MAX = 1_024;

    private final TreeSet<RowKey> rows = new TreeSet<>();
    private int bytes;

    Signposts() {}

    /// The next signpost at or behind a key; null if there is none.
    public @Nullable RowKey from(RowKey place) {
        return rows.ceiling(place);
    }

    /// Remembers a row, unless its key is longer than [#KEY_BYTES_MAX].
    public void add(RowKey row) {
        if (row.bytes().length > KEY_BYTES_MAX) return;
        if (bytes >= BYTES_MAX) {
            rows.clear();
            bytes = 0;
        }
        if (rows.add(row)) bytes += ROW_BYTES + row.bytes().length;
    }

    /// Removes a signpost whose row no longer exists.
    public void remove(RowKey row) {
        if (rows.remove(row)) bytes -= ROW_BYTES + row.bytes().length;
    }
}
