package io.quorate.core.command;

import io.quorate.core.partition.KeySpan;
import java.util.Optional;

/// Bounds of keys, written as for `ZRANGE BYLEX`: `-`, `+`, or a whole key behind `[` or `(`.
public final class Bounds {
    private Bounds() {}

    /// A bound with one character for each byte.
    ///
    /// @throws Refusal if it is malformed
    public static String checked(byte[] word) {
        String bound = KeySpan.bound(word);
        if (bound.equals("-") || bound.equals("+") || bound.startsWith("[") || bound.startsWith("(")) return bound;
        throw new Refusal("ERR min or max not valid string range item: use -, +, or a whole key behind [ or (");
    }

    /// The keys between two checked bounds; empty if there are none.
    public static Optional<KeySpan> between(String min, String max) {
        if (min.equals("+") || max.equals("-") || max.equals("(")) return Optional.empty();
        // The next possible key is the same one with a zero behind it.
        return KeySpan.ALL.within(
                min.substring(1) + (min.startsWith("(") ? "\0" : ""),
                max.substring(1) + (max.startsWith("[") ? "\0" : ""));
    }
}
