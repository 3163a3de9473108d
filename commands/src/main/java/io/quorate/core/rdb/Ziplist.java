package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// Elements that Redis packed into one string before it had listpacks.
///
/// `| length of all u32 | offset of the last u32 | count u16 | elements | 0xff |`, in little-endian order. Each element
/// is preceded by the length of the previous one: one byte, or 254 and four bytes.
final class Ziplist implements Elements {
    private static final int END = 0xff;
    private static final int LONG_BEFORE = 254;

    private final ByteSource source;

    Ziplist(byte[] packed) {
        source = new ByteSource(packed);
        if (Integer.reverseBytes(source.getInt()) != packed.length) {
            throw new MalformedException("wrong length in the header of a ziplist");
        }
        source.getInt();
        source.getShort();
    }

    @Override
    public boolean hasNext() {
        if (source.peekByte() != END) return true;
        if (source.remaining() > 1) throw new MalformedException("bytes after the end of a ziplist");
        return false;
    }

    @Override
    public byte[] next() {
        if (source.getByte() == LONG_BEFORE) source.getInt();
        int first = source.getByte();
        if (first < 0x40) return source.getBytes(first);
        if (first < 0x80) return source.getBytes((first & 0x3f) << 8 | source.getByte());
        if (first > 0xf0 && first < 0xfe) return PackedStrings.number(first - 0xf1);
        return switch (first) {
            case 0x80 -> PackedStrings.bytes(source, source.getInt() & 0xffff_ffffL);
            case 0xc0 -> PackedStrings.number(Short.reverseBytes((short) source.getShort()));
            case 0xd0 -> PackedStrings.number(Integer.reverseBytes(source.getInt()));
            case 0xe0 -> PackedStrings.number(Long.reverseBytes(source.getLong()));
            case 0xf0 -> PackedStrings.number(int24(source));
            case 0xfe -> PackedStrings.number((byte) source.getByte());
            default -> throw new MalformedException("unknown encoding in a ziplist: " + first);
        };
    }

    static int int24(ByteSource source) {
        int low = source.getByte() | source.getByte() << 8;
        return low | (byte) source.getByte() << 16;
    }
}
