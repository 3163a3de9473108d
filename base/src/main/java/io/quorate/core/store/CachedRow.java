package io.quorate.core.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Reads and writes a row in a chunk of [RowCache]. One object is moved from row to row.
///
/// Format, padded to a multiple of [#UNIT]: `| hash 32 bits, low bits of the lsn 29, long 1, removed 1, used 1 |
/// lengths | space u8 | rest of the key | value |`. The lengths of the rest and of the value are `| u8 | u8 |`, or in a
/// long row `| u16 | u32 |`. A deleted row has the highest value length. Chunks have the byte order [#ORDER].
///
/// The rest of a head row's key is the client's key: the slot and the hash in front of it follow from that key.
final class CachedRow {
    /// Rows begin at multiples of so many bytes.
    static final int UNIT = 4;
    /// Bits of a sequence number that are kept.
    static final int LSN_BITS = 29;

    static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private static final int KEY_BYTES_MAX = 4_095;
    private static final long USED = 1;
    private static final long REMOVED = 2;
    private static final long LONG_ROW = 4;
    private static final int LSN_SHIFT = 3;
    private static final long LSN_MASK = (1L << LSN_BITS) - 1;
    /// Bytes in front of the rest of the key.
    private static final int SHORT_HEADER_BYTES = Long.BYTES + 1 + 1 + 1;

    private static final int LONG_HEADER_BYTES = Long.BYTES + Short.BYTES + Integer.BYTES + 1;
    private static final int ABSENT = -1;
    /// Lengths of a short row are below this; as a value length, it stands for [#ABSENT].
    private static final int SHORT_END = 0xff;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ORDER);

    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private int start;
    /// The first word of the header.
    private long first;
    /// Offset of the rest of the key in the chunk.
    private int restStart;

    private int restLength;
    private int valueLength;

    /// Moves to the row that begins at an offset.
    CachedRow read(ByteBuffer its, int offset) {
        chunk = its;
        start = offset;
        first = its.getLong(offset);
        if ((first & LONG_ROW) == 0) {
            int lengths = its.getChar(offset + Long.BYTES);
            restStart = offset + SHORT_HEADER_BYTES;
            restLength = lengths & 0xff;
            valueLength = lengths >>> Byte.SIZE == SHORT_END ? ABSENT : lengths >>> Byte.SIZE;
        } else {
            restStart = offset + LONG_HEADER_BYTES;
            restLength = its.getChar(offset + Long.BYTES);
            valueLength = its.getInt(offset + Long.BYTES + Short.BYTES);
        }
        return this;
    }

    /// Writes a row of [#sizeOf] bytes, and moves to it.
    void write(ByteBuffer its, int offset, int hash, Version version, boolean isUsed) {
        byte[] key = version.key.bytes();
        chunk = its;
        start = offset;
        restLength = restLength(version.key);
        valueLength = version.isAbsent() ? ABSENT : version.value().length;
        first = (long) hash << Integer.SIZE | (version.lsn & LSN_MASK) << LSN_SHIFT | (isUsed ? USED : 0);
        if (isShort(restLength, valueLength)) {
            restStart = offset + SHORT_HEADER_BYTES;
            its.putChar(offset + Long.BYTES, (char) (valueLength << Byte.SIZE | restLength));
        } else {
            first |= LONG_ROW;
            restStart = offset + LONG_HEADER_BYTES;
            its.putChar(offset + Long.BYTES, (char) restLength).putInt(offset + Long.BYTES + Short.BYTES, valueLength);
        }
        its.putLong(offset, first).put(restStart - 1, key[0]);
        its.put(restStart, key, key.length - restLength, restLength).put(restStart + restLength, version.value());
    }

    /// The bytes that a row takes; [Long#MAX_VALUE] if it does not fit the format.
    static long sizeOf(Version version) {
        if (version.key.bytes().length > KEY_BYTES_MAX) return Long.MAX_VALUE;
        int restLength = restLength(version.key);
        long header = isShort(restLength, version.value().length) ? SHORT_HEADER_BYTES : LONG_HEADER_BYTES;
        return padded(header + restLength + version.value().length);
    }

    int size() {
        return (int) padded(restStart - start + restLength + Math.max(0, valueLength));
    }

    private static long padded(long bytes) {
        return bytes + UNIT - 1 & -UNIT;
    }

    private static boolean isShort(int restLength, int valueLength) {
        return restLength < SHORT_END && valueLength < SHORT_END;
    }

    private static int restLength(RowKey key) {
        int length = key.bytes().length;
        boolean isHead = key.kind() == RowKey.HEAD_SPACE && key.space() < RowKey.END_OF_DATA_SPACES;
        return isHead && length >= Key.HEAD_PREFIX ? length - Key.HEAD_PREFIX : length - 1;
    }

    int hash() {
        return (int) (first >>> Integer.SIZE);
    }

    boolean hasKey(RowKey row) {
        byte[] key = row.bytes();
        if (restLength != restLength(row) || chunk.get(restStart - 1) != key[0]) return false;
        int from = key.length - restLength;
        int last = restLength - Long.BYTES;
        if (last < 0) {
            for (int i = 0; i < restLength; i++) if (chunk.get(restStart + i) != key[from + i]) return false;
            return true;
        }
        for (int i = 0; i < last; i += Long.BYTES) {
            if (chunk.getLong(restStart + i) != (long) LONG.get(key, from + i)) return false;
        }
        return chunk.getLong(restStart + last) == (long) LONG.get(key, from + last);
    }

    /// The version, with a copy of the value.
    ///
    /// @param key the row's key
    /// @param newestLsn see [RowCache#get]
    Version version(RowKey key, long newestLsn) {
        byte[] value = OrderedStore.ABSENT;
        if (!isAbsent()) {
            value = new byte[valueLength];
            chunk.get(restStart + restLength, value);
        }
        long age = newestLsn - (first >>> LSN_SHIFT) & LSN_MASK;
        return new Version(key, value, newestLsn - age);
    }

    /// True if the row says that the store has no such row.
    boolean isAbsent() {
        return valueLength == ABSENT;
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
