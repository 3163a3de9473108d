package io.quorate.core.store;

import java.util.List;
import java.util.Optional;

/// Rows that a scan has found, in order.
///
/// @param rows the rows, with the part of each value that the filter kept
/// @param next the start of the next scan, if this one reached its limit before the end of its range
public record Page(List<Row> rows, Optional<RowKey> next) {
    /// The page of a range without rows.
    static final Page NOTHING = new Page(List.of(), Optional.empty());

    /// A row of a page.
    ///
    /// @param value the part that the filter kept: see [Scan.Keep] and [Scan.Filter#converted]
    /// @param length length of the whole value in bytes
    public record Row(RowKey key, byte[] value, int length) {}
}
