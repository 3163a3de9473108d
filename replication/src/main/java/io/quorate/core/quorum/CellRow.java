package io.quorate.core.quorum;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The keys of rows with cells: `| 6 u8 | slot u16 | hash u48 | key sized | kind u8 | element |`.
///
/// All rows of a client's key lie together, and the keys of a partition are one run of rows.
public final class CellRow {
    /// Space of the rows with cells.
    public static final int SPACE = 6;

    /// Bytes in front of the client's key.
    private static final int PREFIX = 1 + 2 + 6;

    private static final long HASH_MASK = (1L << 48) - 1;

    private CellRow() {}

    /// @param key the client's key
    /// @param kind distinguishes the parts of a value that have rows of their own
    /// @param element the element of a collection; empty for the value itself
    public static RowKey of(byte[] key, int kind, byte[] element) {
        var sink = new ByteSink(PREFIX + ByteSink.varintBytes(key.length) + key.length + 1 + element.length);
        sink.putByte(SPACE);
        sink.putLong((long) HashSlot.of(key) << 48 | KeyHash.of(key) & HASH_MASK);
        sink.putSized(key);
        sink.putByte(kind);
        sink.putBytes(element);
        return new RowKey(sink.toByteArray());
    }

    /// The first possible row of a slot.
    public static RowKey startOf(int slot) {
        return at((long) slot << 48);
    }

    /// The first possible row at a place.
    ///
    /// @param place slot and hash: `| slot u16 | hash u48 |`
    public static RowKey at(long place) {
        var sink = new ByteSink(PREFIX);
        sink.putByte(SPACE);
        sink.putLong(place);
        return new RowKey(sink.toByteArray());
    }

    /// The place of a row.
    public static long placeOf(RowKey row) {
        byte[] bytes = row.bytes();
        long place = 0;
        for (int i = 1; i < PREFIX; i++) place = place << 8 | bytes[i] & 0xff;
        return place;
    }

    /// Index of the byte that is the row's kind. The element follows.
    public static int kindAt(RowKey row) {
        var source = new ByteSource(row.bytes(), PREFIX, row.bytes().length - PREFIX);
        int length = (int) source.getVarint();
        return row.bytes().length - source.remaining() + length;
    }

    /// The client's key.
    public static byte[] keyOf(RowKey row) {
        return new ByteSource(row.bytes(), PREFIX, row.bytes().length - PREFIX).getSized();
    }
}
