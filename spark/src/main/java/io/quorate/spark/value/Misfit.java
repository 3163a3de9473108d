package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.UTF_8;

/// A value that does not fit its column. The caller knows the key, and adds it to the message.
public final class Misfit extends RuntimeException {
    /// Enough to recognize a value, and few enough for a line of a log.
    private static final int QUOTED_BYTES_MAX = 200;

    public Misfit(String message) {
        super(message, null, false, false);
    }

    /// The start of a value or key in quotes, for a message.
    public static String quote(byte[] text) {
        int length = Math.min(text.length, QUOTED_BYTES_MAX);
        return "'" + new String(text, 0, length, UTF_8) + (length < text.length ? "...'" : "'");
    }

    /// The same failure, with the name of the field that has the value.
    public Misfit in(String field) {
        return new Misfit("field '" + field + "': " + getMessage());
    }
}
