package io.quorate.core.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Reads and writes a row in a chunk of [RowCache]. One object is moved from row to row.
///
/// Format, padded to a multiple of [#UNIT]: `| lsn 50 bits, removed 1, used 1, key length 12 | hash 32 bits, value
/// length 32, -1 for a deleted row | key | value |`. Chunks have the byte order [#ORDER].
final class CachedRow {
    /// Rows begin at multiples of so many bytes.
    static final int UNIT = 4;

    static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private static final int KEY_BITS = 12;
    private static final int KEY_BYTES_MAX = (1 << KEY_BITS) - 1;
    private static final long USED = 1L << KEY_BITS;
    private static final long REMOVED = USED << 1;
    private static final int LSN_SHIFT = KEY_BITS + 2;
    private static final int HEADER_BYTES = 2 * Long.BYTES;
    private static final int ABSENT = -1;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ORDER);

    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private int start;
    /// The two words of the header.
    private long first;

    private long second;

    /// Moves to the row that begins at an offset.
    CachedRow read(ByteBuffer its, int offset) {
        chunk = its;
        start = offset;
        first = its.getLong(offset);
        second = its.getLong(offset + Long.BYTES);
        return this;
    }

    /// Writes a row of [#sizeOf] bytes, and moves to it.
    void write(ByteBuffer its, int offset, int hash, Version version, boolean isUsed) {
        byte[] key = version.key.bytes();
        chunk = its;
        start = offset;
        first = version.lsn << LSN_SHIFT | (isUsed ? USED : 0) | key.length;
        second = (long) hash << Integer.SIZE
                | Integer.toUnsignedLong(version.isAbsent() ? ABSENT : version.value.length);
        its.putLong(offset, first).putLong(offset + Long.BYTES, second);
        its.put(offset + HEADER_BYTES, key).put(offset + HEADER_BYTES + key.length, version.value);
    }

    /// The bytes that a row takes; [Long#MAX_VALUE] if it does not fit the format.
    static long sizeOf(Version version) {
        int keyLength = version.key.bytes().length;
        boolean fits = keyLength <= KEY_BYTES_MAX && version.lsn >>> Long.SIZE - LSN_SHIFT == 0;
        return fits ? sizeOf(keyLength, version.value.length) : Long.MAX_VALUE;
    }

    int size() {
        return (int) sizeOf(keyLength(), Math.max(0, valueLength()));
    }

    private static long sizeOf(long keyLength, long valueLength) {
        return HEADER_BYTES + keyLength + valueLength + UNIT - 1 & -UNIT;
    }

    private int keyLength() {
        return (int) first & KEY_BYTES_MAX;
    }

    private int valueLength() {
        return (int) second;
    }

    int hash() {
        return (int) (second >>> Integer.SIZE);
    }

    boolean hasKey(RowKey row) {
        byte[] key = row.bytes();
        if (keyLength() != key.length) return false;
        int at = start + HEADER_BYTES;
        int last = key.length - Long.BYTES;
        if (last < 0) return chunk.slice(at, key.length).equals(ByteBuffer.wrap(key));
        for (int i = 0; i < last; i += Long.BYTES) {
            if (chunk.getLong(at + i) != (long) LONG.get(key, i)) return false;
        }
        return chunk.getLong(at + last) == (long) LONG.get(key, last);
    }

    /// The version, with a copy of the value.
    ///
    /// @param key that of the row
    Version version(RowKey key) {
        byte[] value = OrderedStore.ABSENT;
        if (!isAbsent()) {
            value = new byte[valueLength()];
            chunk.get(start + HEADER_BYTES + keyLength(), value);
        }
        return new Version(key, value, first >>> LSN_SHIFT);
    }

    /// True if the row says that the store has no such row.
    boolean isAbsent() {
        return valueLength() == ABSENT;
    }

    /// True if the index no longer has the row.
    boolean isRemoved() {
        return (first & REMOVED) != 0;
    }

    void markRemoved() {
        flip(REMOVED);
    }

    boolean isUsed() {
        return (first & USED) != 0;
    }

    /// Writes only if the mark changes, so that a read leaves the processor's cache clean.
    void markUsed(boolean isUsed) {
        if (isUsed() != isUsed) flip(USED);
    }

    private void flip(long flag) {
        first ^= flag;
        chunk.putLong(start, first);
    }
}
