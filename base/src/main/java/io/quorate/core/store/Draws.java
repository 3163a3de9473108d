package io.quorate.core.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Rows found near random places of collections, to be picked one after the other. A search that passes many
/// deleted rows then pays for several picks.
///
/// Like [Signposts], the rows are only hints: a reader skips those that no longer exist.
public final class Draws {
    private static final int COLLECTIONS_MAX = 64;

    private final Map<RowKey, List<RowKey>> rows = new TreeMap<>();

    Draws() {}

    /// Remembers a row, unless its key is longer than [Signposts#KEY_BYTES_MAX].
    ///
    /// @param elements start of the collection's element rows
    public void add(RowKey elements, RowKey row) {
        if (row.bytes().length <= Signposts.KEY_BYTES_MAX) of(elements).add(row);
    }

    /// The remembered rows of a collection. The caller may change the list.
    ///
    /// @param elements start of the collection's element rows
    public List<RowKey> of(RowKey elements) {
        if (rows.size() == COLLECTIONS_MAX && !rows.containsKey(elements)) rows.clear();
        return rows.computeIfAbsent(elements, _ -> new ArrayList<>());
    }
}
