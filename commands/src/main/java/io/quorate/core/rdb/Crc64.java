package io.quorate.core.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// The checksum of RDB files: 64 bits, Jones's polynomial, lowest bits first.
///
/// @see <a href="https://reveng.sourceforge.io/crc-catalogue/17plus.htm#crc.cat.crc-64-redis">CRC-64/REDIS</a>
public final class Crc64 {
    /// The polynomial, its highest term in the lowest bit.
    private static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;

    /// Entry `256 * n + b` is the checksum of the byte `b` and `n` zeros, so that a step takes eight bytes.
    private static final long[] TABLE = table();

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Crc64() {}

    private static long[] table() {
        long[] table = new long[Long.BYTES * 256];
        for (int i = 0; i < 256; i++) {
            long crc = i;
            for (int bit = 0; bit < 8; bit++) crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ POLYNOMIAL;
            table[i] = crc;
        }
        for (int i = 256; i < table.length; i++) table[i] = table[(int) table[i - 256] & 0xff] ^ table[i - 256] >>> 8;
        return table;
    }

    /// The checksum of the first bytes of an array.
    static long of(byte[] bytes, int length) {
        return add(0, bytes, 0, length);
    }

    /// The checksum after some more bytes; that of none is 0.
    public static long add(long before, byte[] bytes, int from, int to) {
        long crc = before;
        int i = from;
        for (; i <= to - Long.BYTES; i += Long.BYTES) {
            long word = crc ^ (long) LONG.get(bytes, i);
            crc = 0;
            for (int n = 0; n < Long.BYTES; n++) crc ^= TABLE[256 * (7 - n) + ((int) (word >>> 8 * n) & 0xff)];
        }
        for (; i < to; i++) crc = TABLE[(int) (crc ^ bytes[i]) & 0xff] ^ crc >>> 8;
        return crc;
    }
}
