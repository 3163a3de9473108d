package io.quorate.server.guard;

import io.quorate.server.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A line of the audit log: one JSON object in ASCII, of bounded length, whatever bytes a client has sent.
final class JsonLine {
    /// Longest text, in bytes of an argument or characters of a name. A path or a rule fits.
    private static final int TEXT_MAX = 512;
    /// Length of a line behind which further arguments are only counted.
    private static final int LINE_MAX = 16 * 1024;

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

    JsonLine(Instant time, String event) {
        fields.put("time", TIME.format(time));
        fields.put("event", event);
    }

    JsonLine text(String name, @Nullable String value) {
        fields.put(name, value == null ? null : shortened(value));
        return this;
    }

    JsonLine number(String name, long value) {
        fields.put(name, value);
        return this;
    }

    JsonLine texts(String name, List<byte[]> values) {
        List<String> shown = new ArrayList<>();
        int length = JsonText.inAscii(fields).length();
        for (byte[] value : values) {
            if (length > LINE_MAX) {
                shown.add("... (" + (values.size() - shown.size()) + " more arguments)");
                break;
            }
            shown.add(Legible.of(value, 0, value.length, TEXT_MAX));
            length += JsonText.inAscii(shown.getLast()).length() + 1;
        }
        fields.put(name, shown);
        return this;
    }

    /// The line with its line feed.
    byte[] bytes() {
        return (JsonText.inAscii(fields) + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    /// The way through UTF-8 turns half a surrogate pair, which some readers of JSON refuse, into `?`.
    private static String shortened(String text) {
        String cut = text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "..." : text;
        return new String(cut.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
