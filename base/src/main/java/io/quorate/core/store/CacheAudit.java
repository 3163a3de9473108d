package io.quorate.core.store;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Checks an answer from a cache against the rows, where the store [shows them][OrderedStore#shown], as in the
/// simulator. A wrong answer is a bug, and throws [IllegalStateException].
///
/// @param applied the rows of the store
/// @param overlay the records that the store may lack
record CacheAudit(SortedMap<RowKey, byte[]> applied, Overlay overlay) {
    /// Checks the number of rows with `from <= key < to`.
    void checkCount(RowKey from, RowKey to, int count) {
        int trueCount = newest(from, to).size();
        if (count != trueCount) throw wrong(from, count + " rows instead of " + trueCount);
    }

    /// Checks the first rows with `from <= key < to`, behind some that are skipped.
    ///
    /// @param found with their values or the prefixes of these
    void checkRows(RowKey from, RowKey to, long skipped, int countMax, List<Page.Row> found) {
        List<Map.Entry<RowKey, byte[]>> rows = newest(from, to).entrySet().stream()
                .skip(skipped)
                .limit(countMax)
                .toList();
        if (found.size() != rows.size()) throw wrong(from, found.size() + " rows instead of " + rows.size());
        for (int i = 0; i < rows.size(); i++) {
            Page.Row row = found.get(i);
            byte[] value = rows.get(i).getValue();
            boolean isSame = row.key().equals(rows.get(i).getKey())
                    && row.length() == value.length
                    && Arrays.equals(row.value(), Arrays.copyOf(value, row.value().length));
            if (!isSame) throw wrong(from, "the outdated row " + row.key());
        }
    }

    /// Checks the newest version of a row.
    void checkVersion(Version version) {
        var row = new Page.Row(version.key, version.value(), version.value().length);
        checkRows(version.key, Scan.behind(version.key), 0, 1, version.isAbsent() ? List.of() : List.of(row));
    }

    /// Checks a number that was remembered for a row.
    static void checkDerived(RowKey row, long remembered, long derived) {
        if (remembered != derived) throw wrong(row, remembered + " instead of " + derived);
    }

    private SortedMap<RowKey, byte[]> newest(RowKey from, RowKey to) {
        SortedMap<RowKey, byte[]> rows = new TreeMap<>();
        if (from.compareTo(to) >= 0) return rows;
        rows.putAll(applied.subMap(from, to));
        rows.keySet().removeIf(overlay::deletesRangeWith);
        overlay.range(from, to).forEachRemaining(version -> {
            if (version.isAbsent()) rows.remove(version.key);
            else rows.put(version.key, version.value());
        });
        return rows;
    }

    private static IllegalStateException wrong(RowKey from, String answer) {
        return new IllegalStateException("at " + from + " the cache has " + answer);
    }
}
