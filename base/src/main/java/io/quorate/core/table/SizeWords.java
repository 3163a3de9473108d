package io.quorate.core.table;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Sizes as users write them in options: `64mib`.
final class SizeWords {
    /// Each is 1,024 times the one before.
    private static final List<String> UNITS = List.of("", "k", "m", "g", "t");

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,16})(?:([kmgt])i?b?|b)?");

    private SizeWords() {}

    /// @return empty if the word is no size within the bounds
    static OptionalLong parse(String word, long min, long max) {
        Matcher size = SIZE.matcher(word.toLowerCase(Locale.ROOT));
        if (!size.matches()) return OptionalLong.empty();
        int shift = 10 * UNITS.indexOf(Objects.requireNonNullElse(size.group(2), ""));
        long number = Long.parseLong(size.group(1));
        return number <= max >> shift && number << shift >= min
                ? OptionalLong.of(number << shift)
                : OptionalLong.empty();
    }

    static String of(long bytes) {
        int unit = Math.min(Long.numberOfTrailingZeros(bytes) / 10, UNITS.size() - 1);
        return (bytes >> 10 * unit) + (unit == 0 ? "" : UNITS.get(unit) + "ib");
    }
}
