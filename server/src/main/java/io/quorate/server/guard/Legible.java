package io.quorate.server.guard;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Turns the bytes of a client into text for people.
public final class Legible {
    private Legible() {}

    /// The beginning of some bytes as text. A byte that is no UTF-8 becomes `\xNN`, as in `MONITOR`.
    public static String of(byte[] bytes, int offset, int length, int bytesMax) {
        var in = ByteBuffer.wrap(bytes, offset, Math.min(length, bytesMax));
        var out = CharBuffer.allocate(4 * in.remaining());
        var decoder = StandardCharsets.UTF_8.newDecoder();
        while (decoder.decode(in, out, true).isError())
            out.put("\\x" + HexFormat.of().toHexDigits(in.get()));
        return out.flip() + (length > bytesMax ? "... (" + (length - bytesMax) + " more bytes)" : "");
    }
}
