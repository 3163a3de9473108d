package io.quorate.core.store;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// Rows of transactions over several partitions. `FLUSHALL` leaves them and snapshots have them; backups do not.
///
///     intent    | 3 u8 | 4 u8 | slot u32 |
///     decision  | 3 u8 | 5 u8 | slot u32 |
///     marker    | 3 u8 | 6 u8 |
///
/// Slots are used again, so that the store does not fill with the tombstones of these short-lived rows.
public final class TransactionRows {
    public static final int INTENT = 4;
    public static final int DECISION = 5;
    private static final int MARK = 6;
    private static final int PREFIX = 2;

    /// The first possible row.
    public static final RowKey FROM = new RowKey(new byte[] {RowKey.STATE_SPACE, INTENT});
    /// The row that the marker of a cut writes. It follows all intents and decisions.
    public static final RowKey MARKER = new RowKey(new byte[] {RowKey.STATE_SPACE, MARK});

    private TransactionRows() {}

    /// True for a row of any of these kinds.
    public static boolean isOne(RowKey row) {
        return row.space() == RowKey.STATE_SPACE && row.compareTo(FROM) >= 0 && !FeedRows.isOne(row);
    }

    /// @param kind [#INTENT] or [#DECISION]
    public static RowKey row(int kind, int slot) {
        var sink = new ByteSink(PREFIX + Integer.BYTES);
        sink.putByte(RowKey.STATE_SPACE);
        sink.putByte(kind);
        sink.putInt(slot);
        return new RowKey(sink.toByteArray());
    }

    public static int kindOf(RowKey row) {
        return row.bytes()[1];
    }

    public static int slotOf(RowKey row) {
        return new ByteSource(row.bytes(), PREFIX, Integer.BYTES).getInt();
    }
}
