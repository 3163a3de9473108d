package io.quorate.core.rdb;

/// The checksum of RDB files: 64 bits, Jones's polynomial, lowest bits first.
///
/// @see <a href="https://reveng.sourceforge.io/crc-catalogue/17plus.htm#crc.cat.crc-64-redis">CRC-64/REDIS</a>
public final class Crc64 {
    /// The polynomial, its highest term in the lowest bit.
    private static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;

    private static final long[] TABLE = table();

    private Crc64() {}

    private static long[] table() {
        long[] table = new long[256];
        for (int i = 0; i < table.length; i++) {
            long crc = i;
            for (int bit = 0; bit < 8; bit++) crc = (crc & 1) == 0 ? crc >>> 1 : crc >>> 1 ^ POLYNOMIAL;
            table[i] = crc;
        }
        return table;
    }

    /// The checksum of the first bytes of an array.
    static long of(byte[] bytes, int length) {
        return add(0, bytes, 0, length);
    }

    /// The checksum after some more bytes; that of none is 0.
    public static long add(long before, byte[] bytes, int from, int to) {
        long crc = before;
        for (int i = from; i < to; i++) crc = TABLE[(int) (crc ^ bytes[i]) & 0xff] ^ crc >>> 8;
        return crc;
    }
}
