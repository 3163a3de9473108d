package io.quorate.core.rdb;

import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;

/// The elements of a value in order: a hash's fields alternate with values, and a sorted set's members with scores.
///
/// Every read may throw [MalformedException].
public interface Elements {
    /// Stands for a field that never expires.
    long NEVER = Long.MAX_VALUE;

    /// True if there is another element.
    boolean hasNext();

    /// The next element.
    byte[] next();

    /// The next element as a score.
    default double nextScore() {
        return score(next());
    }

    /// The deadline of a hash's field, milliseconds since 1970, or [#NEVER]. Must be read once behind each value.
    default long deadlineMillis() {
        return NEVER;
    }

    /// Parses a score in Redis's text form: decimal, or `inf`.
    static double score(byte[] text) {
        String score = new String(text, StandardCharsets.ISO_8859_1);
        if (score.equals("inf")) return Double.POSITIVE_INFINITY;
        if (score.equals("-inf")) return Double.NEGATIVE_INFINITY;
        boolean isDecimal = score.chars().allMatch(c -> c >= '0' && c <= '9' || "+-.e".indexOf(c) >= 0);
        try {
            if (isDecimal) return Double.parseDouble(score);
        } catch (NumberFormatException _) {
            // Refused below.
        }
        throw new MalformedException("a score that is not a number");
    }
}
