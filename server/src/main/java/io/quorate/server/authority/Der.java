package io.quorate.server.authority;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;

/// Encodes the few types of ASN.1 that a certificate has.
///
/// @see <a href="https://www.itu.int/rec/T-REC-X.690">X.690, sections 8 and 10</a>
final class Der {
    private static final int BOOLEAN = 0x01;
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OCTET_STRING = 0x04;
    private static final int NULL = 0x05;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final int IMPLICIT = 0x80;
    private static final int EXPLICIT = 0xa0;

    private static final int SHORT_LENGTH_MAX = 0x7f;
    private static final int LENGTH_MAX = 0xffff;
    /// The years that are written with two digits (RFC 5280, section 4.1.2.5).
    private static final int SHORT_YEAR_MIN = 1950;

    private static final int SHORT_YEAR_MAX = 2049;

    private Der() {}

    static byte[] sequence(byte[]... parts) {
        return tagged(SEQUENCE, parts);
    }

    static byte[] setOf(byte[] only) {
        return tagged(SET, only);
    }

    static byte[] yes() {
        return tagged(BOOLEAN, new byte[] {-1});
    }

    static byte[] nothing() {
        return tagged(NULL);
    }

    static byte[] integer(BigInteger value) {
        return tagged(INTEGER, value.toByteArray());
    }

    static byte[] octets(byte[] bytes) {
        return tagged(OCTET_STRING, bytes);
    }

    static byte[] bits(byte[] bytes) {
        return tagged(BIT_STRING, new byte[] {0}, bytes);
    }

    /// Up to eight named bits, the first in the highest place. Zeros at the end do not count.
    static byte[] flags(int bits) {
        return tagged(BIT_STRING, new byte[] {(byte) Integer.numberOfTrailingZeros(bits), (byte) bits});
    }

    static byte[] text(String text) {
        return tagged(UTF8_STRING, text.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] time(Instant time) {
        var utc = time.atOffset(ZoneOffset.UTC);
        boolean isShort = SHORT_YEAR_MIN <= utc.getYear() && utc.getYear() <= SHORT_YEAR_MAX;
        String digits = DateTimeFormatter.ofPattern((isShort ? "uu" : "uuuu") + "MMddHHmmss'Z'", Locale.ROOT)
                .format(utc);
        return tagged(isShort ? UTC_TIME : GENERALIZED_TIME, digits.getBytes(StandardCharsets.US_ASCII));
    }

    /// @param dotted such as `2.5.4.3`
    static byte[] identifier(String dotted) {
        String[] arcs = dotted.split("\\.", -1);
        var out = new ByteArrayOutputStream();
        out.write(40 * Integer.parseInt(arcs[0]) + Integer.parseInt(arcs[1]));
        for (int i = 2; i < arcs.length; i++) {
            int arc = Integer.parseInt(arcs[i]);
            for (int shift = 28; shift > 0; shift -= 7) if (arc >> shift != 0) out.write(0x80 | arc >> shift);
            out.write(arc & 0x7f);
        }
        return tagged(OBJECT_IDENTIFIER, out.toByteArray());
    }

    /// A field with a number in place of its type.
    static byte[] implicit(int number, byte[] content) {
        return tagged(IMPLICIT | number, content);
    }

    /// A field with a number around its type.
    static byte[] explicit(int number, byte[] value) {
        return tagged(EXPLICIT | number, value);
    }

    /// The content of a value, without its type and length.
    static byte[] content(byte[] value) {
        int lengthBytes = value[1] < 0 ? value[1] & SHORT_LENGTH_MAX : 0;
        return Arrays.copyOfRange(value, 2 + lengthBytes, value.length);
    }

    private static byte[] tagged(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) length += part.length;
        if (length > LENGTH_MAX) throw new IllegalArgumentException("a certificate must be shorter than 64 KiB");
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > SHORT_LENGTH_MAX) {
            out.write(0x81);
        }
        out.write(length);
        for (byte[] part : parts) out.writeBytes(part);
        return out.toByteArray();
    }
}
