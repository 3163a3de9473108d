package io.quorate.core.rdb;

import io.quorate.core.wire.MalformedException;

/// Decompresses LZF: runs of literal bytes, and copies of earlier output.
///
/// ```
/// literals: | 000 | count - 1 u5 | bytes |
/// copy:     | length - 2 u3, at most 6 | distance - 1, upper u5 | lower u8 |
/// longer:   | 111                      | distance - 1, upper u5 | length - 9 u8 | lower u8 |
/// ```
///
/// @see <a href="http://oldhome.schmorp.de/marc/liblzf.html">Lehmann, LibLZF</a>
final class Lzf {
    /// Most bytes that one compressed byte can stand for: three of them copy up to 264.
    private static final int GROWTH_MAX = 88;

    private Lzf() {}

    /// @param length length of the output, bytes; checked before memory is allocated for it
    /// @throws MalformedException if the output has another length
    static byte[] decompress(byte[] from, long length) {
        if (length < 0 || length > (long) from.length * GROWTH_MAX || length > Integer.MAX_VALUE - 8) {
            throw new MalformedException(from.length + " compressed bytes cannot expand to " + length);
        }
        byte[] to = new byte[(int) length];
        try {
            int written = decompress(from, to);
            if (written == length) return to;
            throw new MalformedException("compressed bytes expand to " + written + ", expected " + length);
        } catch (IndexOutOfBoundsException beyond) {
            throw new MalformedException("compressed bytes refer beyond a buffer: " + beyond.getMessage());
        }
    }

    private static int decompress(byte[] from, byte[] to) {
        int in = 0;
        int out = 0;
        while (in < from.length) {
            int control = from[in++] & 0xff;
            int length = control >>> 5;
            if (length == 0) {
                int count = control + 1;
                System.arraycopy(from, in, to, out, count);
                in += count;
                out += count;
                continue;
            }
            if (length == 7) length += from[in++] & 0xff;
            int distance = ((control & 0x1f) << 8 | from[in++] & 0xff) + 1;
            // Byte by byte: a copy may overlap its own output.
            for (int end = out + length + 2; out < end; out++) to[out] = to[out - distance];
        }
        return out;
    }
}
