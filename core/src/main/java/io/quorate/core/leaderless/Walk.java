package io.quorate.core.leaderless;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.store.RowKey;
import java.util.Map;
import java.util.SortedMap;

/// Reads many rows, one page in a turn.
final class Walk {
    private static final int FIRST_ROWS = 64;
    private static final int ROWS_MAX = 1_000;
    /// Wanted size of a page, estimated from the page before.
    private static final long PAGE_BYTES = 1 << 20;

    /// Takes the rows of a page.
    interface Each {
        /// @return false if no more rows are needed
        boolean page(SortedMap<RowKey, Cell> rows);
    }

    private Walk() {}

    /// @param to end of the range, not part of it
    /// @param end called once, after the last page
    static void over(Request request, RowKey from, RowKey to, Each each, Runnable end) {
        read(request, new Range(from, to, FIRST_ROWS), each, end);
    }

    private static void read(Request request, Range range, Each each, Runnable end) {
        request.read(range, found -> {
            boolean goesOn = each.page(found.rows()) && found.end().isPresent();
            if (!goesOn) {
                end.run();
                return;
            }
            long bytes = 1;
            for (Map.Entry<RowKey, Cell> row : found.rows().entrySet()) bytes += bytesOf(row.getKey(), row.getValue());
            int fitting = Math.clamp(PAGE_BYTES * (found.rows().size() + 1) / bytes, 1, ROWS_MAX);
            request.at.later(() -> read(request, new Range(found.end().get(), range.to(), fitting), each, end));
        });
    }

    /// Approximate size of a row.
    static long bytesOf(RowKey row, Cell cell) {
        long bytes = row.bytes().length;
        if (cell instanceof Dotted dotted) for (byte[] value : dotted.values()) bytes += value.length;
        return bytes;
    }
}
