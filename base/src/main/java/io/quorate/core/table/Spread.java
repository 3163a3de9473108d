package io.quorate.core.table;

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

    public Spread {
        if (salt < 1 || salt > SALT_MAX)
            throw new IllegalArgumentException("salt=" + salt + " (must be 1 to " + SALT_MAX + ")");
    }

    /// Parses a value of `split-bytes` as users write it.
    ///
    /// @throws IllegalArgumentException if it is none
    static long splitBytesOf(String value) {
        return SizeWords.parse(value, SPLIT_BYTES_MIN, SPLIT_BYTES_MAX)
                .orElseThrow(() -> new IllegalArgumentException(
                        "split-bytes=" + value + " (must be a size from 1kib to 1tib, as in 64mib)"));
    }

    /// The size at which a range splits.
    public long splitBytesOrUsual() {
        return splitBytes == 0 ? USUAL_SPLIT_BYTES : splitBytes;
    }

    /// That size as users write it.
    public String splitWord() {
        return SizeWords.of(splitBytesOrUsual());
    }

    public boolean isSalted() {
        return salt > 1;
    }
}
