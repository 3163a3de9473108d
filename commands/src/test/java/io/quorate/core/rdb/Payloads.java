package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSink;
import java.util.Arrays;
import java.util.HexFormat;

/// Handmade payloads: forms that the installed Redis no longer writes or does not write yet, and invalid ones.
public final class Payloads {
    private Payloads() {}

    /// A payload with a valid footer.
    ///
    /// @param value the form and all that follows it
    public static byte[] of(byte[] value) {
        return of(value, Dump.VERSION);
    }

    /// As [#of(byte\[\])], for another version.
    public static byte[] of(byte[] value, int version) {
        var sink = new ByteSink(value.length + Dump.FOOTER_BYTES);
        sink.putBytes(value);
        sink.putShort(Short.reverseBytes((short) version));
        sink.putLong(Long.reverseBytes(Crc64.of(sink.array(), sink.size())));
        return sink.toByteArray();
    }

    /// The payload with a valid footer instead of its invalid one.
    public static byte[] mended(byte[] payload) {
        return of(Arrays.copyOf(payload, payload.length - Dump.FOOTER_BYTES));
    }

    /// A payload whose value is one packed string.
    public static byte[] packed(int form, byte[] string) {
        var sink = new ByteSink(string.length + 16);
        sink.putByte(form);
        PackedStrings.putString(sink, string, 0, string.length);
        return of(sink.toByteArray());
    }

    /// @param elements in hexadecimal, each without the length of the previous one
    public static byte[] ziplist(String... elements) {
        var sink = new ByteSink(64);
        int before = 0;
        int last = 0;
        sink.putBytes(new byte[10]);
        for (String element : elements) {
            last = sink.size();
            if (before < 254) {
                sink.putByte(before);
            } else {
                sink.putByte(254);
                sink.putInt(Integer.reverseBytes(before));
            }
            sink.putBytes(HexFormat.of().parseHex(element));
            before = sink.size() - last;
        }
        sink.putByte(0xff);
        sink.setInt(0, Integer.reverseBytes(sink.size()));
        sink.setInt(4, Integer.reverseBytes(last));
        byte[] bytes = sink.toByteArray();
        bytes[8] = (byte) elements.length;
        return bytes;
    }

    /// @param elements in hexadecimal, each followed by its own length
    public static byte[] listpack(String... elements) {
        byte[] all = HexFormat.of().parseHex(String.join("", elements));
        var sink = new ByteSink(64);
        sink.putInt(Integer.reverseBytes(all.length + 7));
        sink.putShort(Short.reverseBytes((short) elements.length));
        sink.putBytes(all);
        sink.putByte(0xff);
        return sink.toByteArray();
    }
}
