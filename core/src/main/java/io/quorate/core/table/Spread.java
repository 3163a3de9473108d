package io.quorate.core.table;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The options that spread the data and the load of a table: `split-bytes` and `salt`.
///
/// @param splitBytes the size at which a partition splits; 0 if the table names none
/// @param salt number of parts of each key
public record Spread(long splitBytes, int salt) {
    /// The options of a table that names neither.
    public static final Spread USUAL = new Spread(0, 1);

    /// A move of half as much takes a few seconds.
    public static final long USUAL_SPLIT_BYTES = 64L << 20;

    /// A read of a whole key asks every part.
    public static final int SALT_MAX = 64;

    private static final long SPLIT_BYTES_MIN = 1L << 10;
    private static final long SPLIT_BYTES_MAX = 1L << 40;

    /// Each is 1,024 times the one before.
    private static final List<String> UNITS = List.of("", "k", "m", "g", "t");

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,13})(?:([kmgt])i?b?|b)?");

    public Spread {
        if (salt < 1 || salt > SALT_MAX)
            throw new IllegalArgumentException("salt=" + salt + " (must be 1 to " + SALT_MAX + ")");
    }

    /// Parses a value of `split-bytes` as users write it.
    ///
    /// @throws IllegalArgumentException if it is none
    static long splitBytesOf(String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (size.matches()) {
            int shift = 10 * UNITS.indexOf(Objects.requireNonNullElse(size.group(2), ""));
            long number = Long.parseLong(size.group(1));
            if (number <= SPLIT_BYTES_MAX >> shift && number << shift >= SPLIT_BYTES_MIN) return number << shift;
        }
        throw new IllegalArgumentException("split-bytes=" + value + " (must be a size from 1kib to 1tib, as in 64mib)");
    }

    /// The size at which a range splits.
    public long splitBytesOrUsual() {
        return splitBytes == 0 ? USUAL_SPLIT_BYTES : splitBytes;
    }

    /// That size as users write it.
    public String splitWord() {
        int unit = Math.min(Long.numberOfTrailingZeros(splitBytesOrUsual()) / 10, UNITS.size() - 1);
        return (splitBytesOrUsual() >> 10 * unit) + (unit == 0 ? "" : UNITS.get(unit) + "ib");
    }

    public boolean isSalted() {
        return salt > 1;
    }
}
