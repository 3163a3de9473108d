package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// Elements that Redis 7 packs into one string.
///
/// `| length of all u32 | count u16 | elements | 0xff |`, in little-endian order. Each element is followed by its own
/// length in one to five bytes, for reading backwards.
///
/// @see <a href="https://github.com/antirez/listpack/blob/master/listpack.md">Sanfilippo, "Listpack specification"</a>
final class Listpack implements Elements {
    private static final int END = 0xff;

    private final ByteSource source;

    Listpack(byte[] packed) {
        source = new ByteSource(packed);
        if (Integer.reverseBytes(source.getInt()) != packed.length) {
            throw new MalformedException("wrong length in the header of a listpack");
        }
        source.getShort();
    }

    @Override
    public boolean hasNext() {
        if (source.peekByte() != END) return true;
        if (source.remaining() > 1) throw new MalformedException("bytes after the end of a listpack");
        return false;
    }

    @Override
    public byte[] next() {
        int from = source.position();
        byte[] element = element(source.getByte());
        int length = source.position() - from;
        source.slice(lengthBytes(length));
        return element;
    }

    /// Number of bytes that hold the length of an element, 7 bits in each. For the highest lengths that would fit into
    /// two, three and four bytes, Redis uses one byte more.
    static int lengthBytes(int length) {
        if (length < 1 << 7) return 1;
        int bytes = 2;
        while (bytes < 5 && length >= (1 << 7 * bytes) - 1) bytes++;
        return bytes;
    }

    private byte[] element(int first) {
        if (first < 0x80) return PackedStrings.number(first);
        if (first < 0xc0) return source.getBytes(first & 0x3f);
        if (first < 0xe0) {
            int value = (first & 0x1f) << 8 | source.getByte();
            return PackedStrings.number(value << 19 >> 19);
        }
        if (first < 0xf0) return source.getBytes((first & 0x0f) << 8 | source.getByte());
        return switch (first) {
            case 0xf0 -> PackedStrings.bytes(source, Integer.reverseBytes(source.getInt()) & 0xffff_ffffL);
            case 0xf1 -> PackedStrings.number(Short.reverseBytes((short) source.getShort()));
            case 0xf2 -> PackedStrings.number(Ziplist.int24(source));
            case 0xf3 -> PackedStrings.number(Integer.reverseBytes(source.getInt()));
            case 0xf4 -> PackedStrings.number(Long.reverseBytes(source.getLong()));
            default -> throw new MalformedException("unknown encoding in a listpack: " + first);
        };
    }
}
