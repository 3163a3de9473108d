package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// Integers that Redis packs into one string: `| bytes of each u32 | count u32 | numbers |`, in little-endian order.
final class Intset implements Elements {
    private final ByteSource source;
    private final int width;

    Intset(byte[] packed) {
        source = new ByteSource(packed);
        width = Integer.reverseBytes(source.getInt());
        long count = Integer.reverseBytes(source.getInt()) & 0xffff_ffffL;
        boolean isWidth = width == Short.BYTES || width == Integer.BYTES || width == Long.BYTES;
        if (!isWidth || count * width != source.remaining()) {
            throw new MalformedException(
                    count + " numbers of " + width + " bytes each, payload bytes: " + source.remaining());
        }
    }

    @Override
    public boolean hasNext() {
        return source.remaining() > 0;
    }

    @Override
    public byte[] next() {
        return PackedStrings.number(
                switch (width) {
                    case Short.BYTES -> Short.reverseBytes((short) source.getShort());
                    case Integer.BYTES -> Integer.reverseBytes(source.getInt());
                    default -> Long.reverseBytes(source.getLong());
                });
    }
}
