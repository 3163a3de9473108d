package io.quorate.core.node.host;

import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;

/// Rows on their way from one node to another.
///
/// ```
/// piece:  | row key sized | value sized | ...
/// ```
///
/// Each piece names the first row that it may contain.
public final class RowPieces {
    /// Initial size of a piece.
    private static final int PIECE_BYTES = 1_024;

    private RowPieces() {}

    /// The first row key that a piece may contain.
    ///
    /// @param after where the piece begins, as given by the previous piece; empty for the first
    public static RowKey from(byte[] after) {
        return after.length == 0 ? RowKey.startOf(RowKey.HEAD_SPACE) : new RowKey(after);
    }

    /// Encodes a page of rows as a piece.
    public static SnapshotChunk piece(byte[] after, Page page) {
        var sink = new ByteSink(PIECE_BYTES);
        append(page, sink);
        byte[] next = page.next().map(RowKey::bytes).orElse(new byte[0]);
        return new SnapshotChunk(after, next, sink.toByteArray());
    }

    /// Appends the bytes of a piece to a sink.
    public static void append(Page page, ByteSink sink) {
        for (Page.Row row : page.rows()) {
            sink.putSized(row.key().bytes());
            sink.putSized(row.value());
        }
    }

    /// Decodes the rows of a piece, in order.
    ///
    /// @throws io.quorate.core.wire.MalformedException if the bytes are not rows
    public static List<WriteSet.Change.Put> rows(SnapshotChunk piece) {
        return rows(piece.bytes());
    }

    /// As above, for the bytes of any number of pieces.
    public static List<WriteSet.Change.Put> rows(byte[] pieces) {
        List<WriteSet.Change.Put> rows = new ArrayList<>();
        for (var source = new ByteSource(pieces); source.remaining() > 0; ) {
            rows.add(new WriteSet.Change.Put(new RowKey(source.getSized()), source.getSized()));
        }
        return rows;
    }
}
