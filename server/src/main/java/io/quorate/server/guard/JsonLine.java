package io.quorate.server.guard;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A line of the audit log: one JSON object in ASCII, of bounded length, whatever bytes a client has sent.
final class JsonLine {
    /// Longest text, in bytes of an argument or characters of a name. A path or a rule fits.
    private static final int TEXT_MAX = 512;
    /// Length of a line behind which further arguments are only counted.
    private static final int LINE_MAX = 16 * 1024;

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final StringBuilder line = new StringBuilder();

    JsonLine(Instant time, String event) {
        line.append("{\"time\":\"").append(TIME.format(time)).append('"');
        name("event");
        quote(event);
    }

    JsonLine text(String name, @Nullable String value) {
        name(name);
        if (value == null) line.append("null");
        else quote(value.length() > TEXT_MAX ? value.substring(0, TEXT_MAX) + "..." : value);
        return this;
    }

    JsonLine number(String name, long value) {
        name(name);
        line.append(value);
        return this;
    }

    JsonLine texts(String name, List<byte[]> values) {
        name(name);
        line.append('[');
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) line.append(',');
            if (line.length() > LINE_MAX) {
                quote("... (" + (values.size() - i) + " more arguments)");
                break;
            }
            quote(Legible.of(values.get(i), 0, values.get(i).length, TEXT_MAX));
        }
        line.append(']');
        return this;
    }

    /// The line with its line feed.
    byte[] bytes() {
        return (line + "}\n").getBytes(StandardCharsets.US_ASCII);
    }

    private void name(String name) {
        line.append(",\"").append(name).append("\":");
    }

    private void quote(String text) {
        line.append('"');
        text.codePoints().forEach(this::append);
        line.append('"');
    }

    private void append(int codePoint) {
        if (codePoint == '"' || codePoint == '\\') {
            line.append('\\').appendCodePoint(codePoint);
        } else if (' ' <= codePoint && codePoint <= '~') {
            line.appendCodePoint(codePoint);
        } else if (Character.getType(codePoint) == Character.SURROGATE) {
            line.append('?'); // half a pair, which some readers of JSON refuse
        } else {
            for (char unit : Character.toChars(codePoint))
                line.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
    }
}
