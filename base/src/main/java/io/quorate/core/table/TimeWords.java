package io.quorate.core.table;

import java.util.List;
import java.util.Locale;

/// Times as users write them in options: `24h`.
final class TimeWords {
    private record Unit(String word, long millis) {}

    static final long HOUR = 3_600_000;
    private static final long MILLIS_MAX = 365 * 24 * HOUR;
    private static final List<Unit> UNITS = List.of(
            new Unit("d", 24 * HOUR),
            new Unit("h", HOUR),
            new Unit("m", 60_000),
            new Unit("s", 1_000),
            new Unit("ms", 1));

    private TimeWords() {}

    /// @return milliseconds; 0 for `off`
    /// @throws IllegalArgumentException if the value is no time
    static long parse(String option, String value) {
        String word = value.toLowerCase(Locale.ROOT);
        if (word.equals("off")) return 0;
        for (Unit unit : UNITS) {
            if (!word.matches("[1-9][0-9]{0,10}" + unit.word())) continue;
            long millis = unit.millis()
                    * Long.parseLong(
                            word.substring(0, word.length() - unit.word().length()));
            if (millis <= MILLIS_MAX) return millis;
        }
        throw new IllegalArgumentException(
                option + "=" + value + " (must be off, or a time of at most 365d with its unit: ms, s, m, h or d)");
    }

    static String of(long millis) {
        if (millis == 0) return "off";
        Unit unit = UNITS.stream()
                .filter(each -> millis % each.millis() == 0)
                .findFirst()
                .orElseThrow();
        return millis / unit.millis() + unit.word();
    }
}
