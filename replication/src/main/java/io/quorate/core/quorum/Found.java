package io.quorate.core.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.store.RowKey;
import java.util.Optional;
import java.util.SortedMap;

/// The rows that a read has found.
///
/// @param rows with cells that may be removed or expired
/// @param end first row that is missing for lack of room; empty if all are there
public record Found(SortedMap<RowKey, Cell> rows, Optional<RowKey> end) {}
