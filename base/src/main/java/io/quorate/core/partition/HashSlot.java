package io.quorate.core.partition;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// The hash slot of a key: CRC16 of the key, or of its hash tag `{...}`, modulo 16,384.
///
/// @see <a href="https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/">Redis cluster
///     specification, "Key distribution model" and "Hash tags"</a>
public final class HashSlot {
    /// Number of slots.
    public static final int COUNT = 16_384;

    /// CRC16 of each byte, then of each before 1, 2 and 3 zeros: polynomial 0x1021, no reflection, as in XMODEM.
    private static final short[] CRC16 = crc16Table();

    /// The lowest bit of each byte.
    private static final long ONES = 0x0101_0101_0101_0101L;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private HashSlot() {}

    /// @param key any bytes
    /// @return 0 to 16,383
    public static int of(byte[] key) {
        return of(key, 0, key.length);
    }

    /// The slot of the key that has the bytes with `start <= index < end`.
    public static int of(byte[] key, int start, int end) {
        int from = start;
        int to = end;
        int tag = tagStart(key, start, end);
        if (tag >= 0) {
            from = tag;
            to = tagEnd(key, tag, end);
        }
        int crc = 0;
        int i = from;
        // Four lookups that do not wait for each other ("slicing by 4"): every request hashes its key.
        for (; to - i >= 4; i += 4) {
            crc = CRC16[0x300 | (crc >>> 8 ^ key[i]) & 0xff]
                    ^ CRC16[0x200 | (crc ^ key[i + 1]) & 0xff]
                    ^ CRC16[0x100 | key[i + 2] & 0xff]
                    ^ CRC16[key[i + 3] & 0xff];
        }
        for (; i < to; i++) crc = crc << 8 ^ CRC16[(crc >>> 8 ^ key[i]) & 0xff];
        return crc & (COUNT - 1);
    }

    /// The index of the first byte of a key's hash tag; -1 if it has none.
    static int tagStart(byte[] key, int start, int end) {
        int open = mayHaveTag(key, start, end) ? indexOf(key, (byte) '{', start, end) : -1;
        return open >= 0 && tagEnd(key, open + 1, end) > open + 1 ? open + 1 : -1;
    }

    static int tagEnd(byte[] key, int tagStart, int end) {
        return indexOf(key, (byte) '}', tagStart, end);
    }

    /// False if there is no `{`. Looks at eight bytes at a time, as Hacker's Delight (6-1) finds a zero byte.
    private static boolean mayHaveTag(byte[] key, int from, int to) {
        int last = to - Long.BYTES;
        if (last < from) return true;
        for (int at = from; ; at = Math.min(at + Long.BYTES, last)) {
            long word = (long) LONG.get(key, at) ^ '{' * ONES;
            if ((word - ONES & ~word & ONES << 7) != 0) return true;
            if (at == last) return false;
        }
    }

    private static int indexOf(byte[] bytes, byte wanted, int from, int to) {
        for (int i = from; i < to; i++) if (bytes[i] == wanted) return i;
        return -1;
    }

    private static short[] crc16Table() {
        short[] table = new short[4 * 256];
        for (int i = 0; i < 256; i++) {
            int crc = i << 8;
            for (int bit = 0; bit < 8; bit++) crc = (crc & 0x8000) != 0 ? crc << 1 ^ 0x1021 : crc << 1;
            table[i] = (short) crc;
        }
        for (int i = 256; i < table.length; i++) {
            table[i] = (short) (table[i - 256] << 8 ^ table[table[i - 256] >>> 8 & 0xff]);
        }
        return table;
    }
}
