package io.quorate.sim.machine;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds rows of deleted collections, which are swept soon after the last write.
public final class Leftovers {
    private Leftovers() {}

    /// The elements that belong to no key, followed by the rows that name deleted generations.
    ///
    /// @param rows the rows of a partition
    public static List<RowKey> of(NavigableMap<RowKey, byte[]> rows) {
        Set<RowKey> held = new TreeSet<>();
        rows(rows, RowKey.HEAD_SPACE).forEach((key, row) -> {
            Head head = Head.decode(row);
            if (head.generation() != Head.NO_GENERATION)
                held.add(Key.generationRow(Key.ofHead(key).buried(head)));
        });
        Stream<RowKey> elements = rows(rows, RowKey.ELEMENT_SPACE).keySet().stream()
                .filter(row -> !held.contains(new RowKey(Arrays.copyOf(row.bytes(), Key.ELEMENT_PREFIX))));
        return Stream.concat(elements, rows(rows, RowKey.BURIED_SPACE).keySet().stream())
                .toList();
    }

    /// The rows of one kind in all databases.
    private static SortedMap<RowKey, byte[]> rows(NavigableMap<RowKey, byte[]> rows, int kind) {
        SortedMap<RowKey, byte[]> all = new TreeMap<>();
        for (int database = 0; database < RowKey.DATABASES_MAX; database++) {
            int space = database * RowKey.SPACES_EACH + kind;
            all.putAll(rows.subMap(RowKey.startOf(space), true, RowKey.startOf(space + 1), false));
        }
        return all;
    }
}
