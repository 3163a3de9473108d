package io.quorate.server.tls;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A value of DER, as far as it is needed to put a key of an older form into PKCS#8.
///
/// @see <a href="https://www.itu.int/rec/T-REC-X.690">X.690, section 8.1</a>
record Der(int tag, byte[] content) {
    static final int OCTETS = 0x04;
    private static final int SEQUENCE = 0x30;
    private static final int LONG_FORM = 0x80;
    /// Three bytes of length are more than any file has.
    private static final int LENGTH_BYTES_MAX = 3;

    /// The values that follow each other in `bytes`.
    ///
    /// @throws IllegalArgumentException if a length does not fit
    static List<Der> all(byte[] bytes) {
        List<Der> all = new ArrayList<>();
        for (int at = 0; at < bytes.length; ) {
            require(at + 2 <= bytes.length);
            int tag = bytes[at++] & 0xFF;
            int length = bytes[at++] & 0xFF;
            if (length >= LONG_FORM) {
                int count = length - LONG_FORM;
                require(count <= LENGTH_BYTES_MAX && at + count <= bytes.length);
                length = 0;
                for (int i = 0; i < count; i++) length = length << 8 | bytes[at++] & 0xFF;
            }
            require(at + length <= bytes.length);
            all.add(new Der(tag, Arrays.copyOfRange(bytes, at, at + length)));
            at += length;
        }
        return all;
    }

    /// The parts of the one sequence in `bytes`.
    ///
    /// @throws IllegalArgumentException if `bytes` is something else
    static List<Der> parts(byte[] bytes) {
        List<Der> all = all(bytes);
        require(all.size() == 1 && all.getFirst().tag == SEQUENCE);
        return all(all.getFirst().content);
    }

    /// The sequence of encoded values.
    static byte[] sequence(byte[]... parts) {
        var content = new ByteArrayOutputStream();
        for (byte[] part : parts) content.writeBytes(part);
        return new Der(SEQUENCE, content.toByteArray()).encoded();
    }

    byte[] encoded() {
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < LONG_FORM) {
            out.write(content.length);
        } else {
            int count = (Integer.SIZE - Integer.numberOfLeadingZeros(content.length) + 7) / 8;
            out.write(LONG_FORM + count);
            for (int i = count - 1; i >= 0; i--) out.write(content.length >> 8 * i);
        }
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static void require(boolean holds) {
        if (!holds) throw new IllegalArgumentException("not DER");
    }
}
