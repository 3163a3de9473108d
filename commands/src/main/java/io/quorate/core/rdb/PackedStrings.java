package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;

/// Lengths and strings.
///
/// ```
/// length: | 00 | u6 |   or   | 01 | u14 |   or   | 0x80 | u32 |   or   | 0x81 | u64 |
/// string: | length | bytes |
///         | 0xc0 | i8 |   or   | 0xc1 | i16 |   or   | 0xc2 | i32 |        a number, lowest byte first
///         | 0xc3 | length compressed | length | compressed bytes |
/// ```
public final class PackedStrings {
    private static final int LENGTH_32 = 0x80;
    private static final int LENGTH_64 = 0x81;

    private PackedStrings() {}

    public static long length(ByteSource source) {
        return length(source, source.getByte());
    }

    private static long length(ByteSource source, int first) {
        long length = number(source, first);
        if (length < 0) throw new MalformedException("length out of range: " + Long.toUnsignedString(length));
        return length;
    }

    /// A number of 64 bits in the form of a length.
    static long number(ByteSource source) {
        return number(source, source.getByte());
    }

    private static long number(ByteSource source, int first) {
        if (first < 0x40) return first;
        if (first < 0x80) return (first & 0x3fL) << 8 | source.getByte();
        if (first == LENGTH_32) return source.getInt() & 0xffff_ffffL;
        if (first == LENGTH_64) return source.getLong();
        throw new MalformedException("unknown encoding of a length: " + first);
    }

    public static byte[] string(ByteSource source) {
        int first = source.getByte();
        return switch (first) {
            case 0xc0 -> number((byte) source.getByte());
            case 0xc1 -> number(Short.reverseBytes((short) source.getShort()));
            case 0xc2 -> number(Integer.reverseBytes(source.getInt()));
            case 0xc3 -> {
                long compressedLength = length(source);
                long length = length(source);
                yield Lzf.decompress(bytes(source, compressedLength), length);
            }
            default -> bytes(source, length(source, first));
        };
    }

    static byte[] bytes(ByteSource source, long length) {
        if (length > source.remaining()) {
            throw new MalformedException("needs " + length + " bytes, has " + source.remaining());
        }
        return source.getBytes((int) length);
    }

    /// A number as text.
    static byte[] number(long value) {
        return Long.toString(value).getBytes(StandardCharsets.ISO_8859_1);
    }

    /// @param length any 64 bits
    public static void putLength(ByteSink sink, long length) {
        if (length < 0 || length > 0xffff_ffffL) {
            sink.putByte(LENGTH_64);
            sink.putLong(length);
        } else if (length < 0x40) {
            sink.putByte((int) length);
        } else if (length < 0x4000) {
            sink.putShort((int) length | 0x4000);
        } else {
            sink.putByte(LENGTH_32);
            sink.putInt((int) length);
        }
    }

    public static void putString(ByteSink sink, byte[] bytes, int offset, int length) {
        putLength(sink, length);
        sink.putBytes(bytes, offset, length);
    }
}
