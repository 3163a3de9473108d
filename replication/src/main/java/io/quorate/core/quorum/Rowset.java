package io.quorate.core.quorum;

import io.quorate.core.codec.Fields;
import io.quorate.core.merge.Cell;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Rows with their cells, as nodes send them to each other.
///
/// Encoded: `| clean u64 | count varint | (row sized | cell sized) ... |`.
///
/// @param cells never changed
/// @param clean the sender's [Marks#clean()] when it read the rows. A copy that has forgotten more refuses them: they
///     could
///     bring back what was removed
public record Rowset(SortedMap<RowKey, Cell> cells, long clean) {
    /// Size at which a message with rows is full; the last row may be longer.
    private static final int MESSAGE_BYTES = 1 << 20;

    /// The first of some rows, as many as fit into a message.
    ///
    /// @param count number of rows that were looked for
    record Part(Rowset rows, int count) {
        /// @param wanted the rows that were looked for
        Found found(List<RowKey> wanted) {
            return new Found(rows.cells(), count == wanted.size() ? Optional.empty() : Optional.of(wanted.get(count)));
        }
    }

    /// Reads rows as they are now, until a message is full. Rows that are not there are left out.
    static Part read(Copy.Cells from, List<RowKey> rows) {
        SortedMap<RowKey, Cell> read = new TreeMap<>();
        int count = 0;
        int known = 0;
        long bytes = 0;
        while (count < rows.size() && bytes < MESSAGE_BYTES) {
            if (count == known) {
                // More at a time from step to step: if they are large, few are read in vain.
                known = Math.min(rows.size(), 2 * known + 1);
                if (known > count + 1) from.require(rows.subList(count, known));
            }
            RowKey row = rows.get(count++);
            Cell cell = from.get(row);
            if (cell == null) continue;
            read.put(row, cell);
            bytes += row.bytes().length + (long) cell.encoded().length;
        }
        return new Part(new Rowset(read, from.marks().clean()), count);
    }

    long bytes() {
        long bytes = 0;
        for (Map.Entry<RowKey, Cell> row : cells.entrySet())
            bytes += row.getKey().bytes().length + (long) row.getValue().encoded().length;
        return bytes;
    }

    boolean isEmpty() {
        return cells.isEmpty();
    }

    /// The same rows with other cells.
    Rowset map(UnaryOperator<Cell> change) {
        SortedMap<RowKey, Cell> changed = new TreeMap<>();
        cells.forEach((row, cell) -> changed.put(row, change.apply(cell)));
        return new Rowset(changed, clean);
    }

    /// A hash of all rows: equal for equal rows, on every node.
    long digest() {
        return digest(cells);
    }

    /// The digest of some rows as they are now.
    static long digest(Copy.Cells cells, Iterable<RowKey> rows) {
        long digest = 0;
        for (RowKey row : rows) {
            Cell cell = cells.get(row);
            if (cell != null) digest += digest(row, cell);
        }
        return digest;
    }

    static long digest(SortedMap<RowKey, Cell> cells) {
        long digest = 0;
        for (Map.Entry<RowKey, Cell> row : cells.entrySet()) digest += digest(row.getKey(), row.getValue());
        return digest;
    }

    /// The digest of a row. Digests of several rows are added.
    static long digest(RowKey row, Cell cell) {
        // Mixed, so that two rows which swap their cells change the sum.
        long digest = KeyHash.of(row.bytes()) * 0x9E3779B97F4A7C15L + KeyHash.of(cell.encoded());
        digest = (digest ^ digest >>> 32) * 0xD6E8FEB86659FD93L;
        return digest ^ digest >>> 32;
    }

    /// Appends the encoded rows to a sink.
    public void encode(ByteSink sink) {
        sink.putLong(clean);
        Fields.put(sink, cells, Fields::putRow, (cell, to) -> to.putSized(cell.encoded()));
    }

    /// Decodes what [#encode] wrote.
    ///
    /// @throws io.quorate.core.wire.MalformedException if the bytes are no rows
    public static Rowset decode(ByteSource source) {
        long clean = source.getLong();
        SortedMap<RowKey, Cell> cells =
                Fields.map(source, 2, from -> new RowKey(from.getSized()), from -> Cell.of(from.getSized()));
        return new Rowset(cells, clean);
    }
}
