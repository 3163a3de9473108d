package io.quorate.core.table;

import java.util.Locale;

/// The option `commit-wait`: the operator's word that every clock is within this bound of true time.
///
/// @param micros 0 if the table does not wait
public record ClockBound(long micros) {
    /// The bound of a table that names none.
    public static final ClockBound OFF = new ClockBound(0);

    /// A reply waits for twice the bound, and has to leave well before its client or another node gives it up.
    private static final long MICROS_MAX = 500_000;
    private static final long MICROS_PER_MILLI = 1_000;

    /// Parses a value as users write it.
    ///
    /// @throws IllegalArgumentException if it is none
    static ClockBound of(String value) {
        String word = value.toLowerCase(Locale.ROOT);
        if (word.equals("off")) return OFF;
        if (word.matches("[1-9][0-9]{0,5}[mu]s")) {
            long micros =
                    Long.parseLong(word.substring(0, word.length() - 2)) * (word.endsWith("ms") ? MICROS_PER_MILLI : 1);
            if (micros <= MICROS_MAX) return new ClockBound(micros);
        }
        throw new IllegalArgumentException(
                "commit-wait=" + value + " (must be off, or a time of at most 500ms with its unit: us or ms)");
    }

    public boolean isOff() {
        return micros == 0;
    }

    /// The value as users write it.
    public String word() {
        if (isOff()) return "off";
        return micros % MICROS_PER_MILLI == 0 ? micros / MICROS_PER_MILLI + "ms" : micros + "us";
    }

    /// The greatest difference between two clocks, which is also the time of a wait.
    public ClockBound twice() {
        return new ClockBound(2 * micros);
    }
}
