package io.quorate.core.commitlog;

import java.util.Locale;

/// File name of a segment: its sequence number in sixteen hexadecimal digits, then `.log`.
///
/// Sequence numbers are never reused: a recycled file gets a new number, and so a new name.
final class SegmentName {
    private static final int DIGITS = 16;
    private static final String SUFFIX = ".log";

    private SegmentName() {}

    static String of(long sequence) {
        return String.format(Locale.ROOT, "%016x%s", sequence, SUFFIX);
    }

    /// True for the name of a segment. Other files in the folder are ignored.
    static boolean is(String name) {
        if (name.length() != DIGITS + SUFFIX.length() || !name.endsWith(SUFFIX)) return false;
        for (int i = 0; i < DIGITS; i++) {
            char c = name.charAt(i);
            if (!(c >= '0' && c <= '9' || c >= 'a' && c <= 'f')) return false;
        }
        return name.charAt(0) < '8'; // a positive number
    }

    /// @param name a name for which [#is(String)] is true
    static long sequence(String name) {
        return Long.parseLong(name, 0, DIGITS, 16);
    }
}
