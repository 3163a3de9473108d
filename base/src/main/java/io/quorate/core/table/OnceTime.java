package io.quorate.core.table;

import java.util.List;
import java.util.Locale;

/// The option `once`: the time for which a table keeps the tokens of `ONCE`.
///
/// @param millis 0 if the table refuses `ONCE`
public record OnceTime(long millis) {
    private record Unit(String word, long millis) {}

    private static final long HOUR = 3_600_000;
    private static final long MILLIS_MAX = 365 * 24 * HOUR;
    private static final List<Unit> UNITS = List.of(
            new Unit("d", 24 * HOUR),
            new Unit("h", HOUR),
            new Unit("m", 60_000),
            new Unit("s", 1_000),
            new Unit("ms", 1));

    /// The time of a table that names none.
    public static final OnceTime USUAL = new OnceTime(HOUR);

    /// Parses a value as users write it.
    ///
    /// @throws IllegalArgumentException if it is none
    static OnceTime of(String value) {
        String word = value.toLowerCase(Locale.ROOT);
        if (word.equals("off")) return new OnceTime(0);
        for (Unit unit : UNITS) {
            if (!word.matches("[1-9][0-9]{0,10}" + unit.word())) continue;
            long millis = unit.millis()
                    * Long.parseLong(
                            word.substring(0, word.length() - unit.word().length()));
            if (millis <= MILLIS_MAX) return new OnceTime(millis);
        }
        throw new IllegalArgumentException(
                "once=" + value + " (must be off, or a time of at most 365d with its unit: ms, s, m, h or d)");
    }

    public boolean isOff() {
        return millis == 0;
    }

    /// The value as users write it.
    public String word() {
        if (isOff()) return "off";
        Unit unit = UNITS.stream()
                .filter(each -> millis % each.millis() == 0)
                .findFirst()
                .orElseThrow();
        return millis / unit.millis() + unit.word();
    }
}
