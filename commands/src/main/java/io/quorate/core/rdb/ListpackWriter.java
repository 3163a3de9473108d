package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSink;

/// Packs elements as [Listpack] reads them.
final class ListpackWriter {
    private static final int HEADER_BYTES = Integer.BYTES + Short.BYTES;
    /// Stands for a larger number of elements, too.
    private static final int COUNT_MAX = 0xffff;

    private final ByteSink sink = new ByteSink(512);
    private int count;

    ListpackWriter() {
        sink.putBytes(new byte[HEADER_BYTES]);
    }

    /// Number of elements.
    int count() {
        return count;
    }

    void put(long value) {
        int from = sink.size();
        if (value >= 0 && value < 0x80) {
            sink.putByte((int) value);
        } else if (value == (short) value) {
            sink.putByte(0xf1);
            sink.putShort(Short.reverseBytes((short) value));
        } else if (value == (int) value) {
            sink.putByte(0xf3);
            sink.putInt(Integer.reverseBytes((int) value));
        } else {
            sink.putByte(0xf4);
            sink.putLong(Long.reverseBytes(value));
        }
        end(from);
    }

    void put(byte[] string) {
        int from = sink.size();
        if (string.length < 0x40) {
            sink.putByte(0x80 | string.length);
        } else if (string.length < 0x1000) {
            sink.putShort(0xe000 | string.length);
        } else {
            sink.putByte(0xf0);
            sink.putInt(Integer.reverseBytes(string.length));
        }
        sink.putBytes(string);
        end(from);
    }

    /// Writes the length of an element behind it, the lowest seven bits last.
    private void end(int from) {
        int length = sink.size() - from;
        int bytes = Listpack.lengthBytes(length);
        for (int i = bytes - 1; i >= 0; i--) sink.putByte(length >>> 7 * i & 0x7f | (i == bytes - 1 ? 0 : 0x80));
        count++;
    }

    /// Ends the listpack.
    ///
    /// @return a sink that holds it, and nothing else
    ByteSink end() {
        sink.putByte(0xff);
        sink.setInt(0, Integer.reverseBytes(sink.size()));
        int known = Math.min(count, COUNT_MAX);
        sink.array()[Integer.BYTES] = (byte) known;
        sink.array()[Integer.BYTES + 1] = (byte) (known >>> 8);
        return sink;
    }
}
