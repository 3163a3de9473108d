package io.quorate.core.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The ranges of whole rows that a transaction over several partitions has read. Nobody else changes held rows, so
/// pages that touch are joined, and answer any read within them.
final class HeldRanges {
    /// @param rowCount rows that were fetched for the range
    private record Range(RowKey end, long rowCount) {}

    /// By start. No two of them touch.
    private final NavigableMap<RowKey, Range> ranges = new TreeMap<>();

    private final NavigableMap<RowKey, Page.Row> rows = new TreeMap<>();

    void add(Scan scan, Page page) {
        int before = rows.size();
        for (Page.Row row : page.rows()) rows.put(row.key(), row);
        long rowCount = (long) rows.size() - before;
        Map.Entry<RowKey, Range> earlier = touching(scan.from());
        RowKey start = earlier == null ? scan.from() : earlier.getKey();
        RowKey end = page.next().orElse(scan.to());
        Map<RowKey, Range> joined = ranges.subMap(start, true, end, true);
        for (Range each : joined.values()) {
            if (each.end().compareTo(end) > 0) end = each.end();
            rowCount += each.rowCount();
        }
        joined.clear();
        ranges.put(start, new Range(end, rowCount));
    }

    /// The range that has a row, or ends at it.
    private Map.@Nullable Entry<RowKey, Range> touching(RowKey row) {
        Map.Entry<RowKey, Range> floor = ranges.floorEntry(row);
        return floor != null && row.compareTo(floor.getValue().end()) <= 0 ? floor : null;
    }

    /// Number of rows in the range that has a row, or ends at it.
    long rowCountAt(RowKey row) {
        Map.Entry<RowKey, Range> range = touching(row);
        return range == null ? 0 : range.getValue().rowCount();
    }

    /// The value of a row, or [OrderedStore#ABSENT]; null if no range has the row.
    byte @Nullable [] value(RowKey key) {
        Map.Entry<RowKey, Range> range = touching(key);
        if (range == null || range.getValue().end().equals(key)) return null;
        Page.Row row = rows.get(key);
        return row == null ? OrderedStore.ABSENT : row.value();
    }

    /// The first rows of a scan; null if its first row is not known.
    @Nullable
    Page page(Scan scan) {
        if (scan.from().compareTo(scan.to()) >= 0) return Page.NOTHING;
        Map.Entry<RowKey, Range> range = touching(scan.from());
        if (range == null) return null;
        RowKey end = range.getValue().end();
        boolean isWhole = scan.to().compareTo(end) <= 0;
        List<Page.Row> found = new ArrayList<>();
        long bytes = 0;
        for (Page.Row row : rows.subMap(scan.from(), isWhole ? scan.to() : end).values()) {
            if (found.size() == scan.rowCountMax() || scan.isFull(bytes))
                return new Page(found, Optional.of(row.key()));
            found.add(row);
            bytes += row.key().bytes().length + (long) row.length();
        }
        if (isWhole) return new Page(found, Optional.empty());
        return found.isEmpty() ? null : new Page(found, Optional.of(end));
    }
}
