package io.quorate.core.table;

/// The option `once`: the time for which a table keeps the tokens of `ONCE`.
///
/// @param millis 0 if the table refuses `ONCE`
public record OnceTime(long millis) {
    /// The time of a table that names none.
    public static final OnceTime USUAL = new OnceTime(TimeWords.HOUR);

    /// Parses a value as users write it.
    ///
    /// @throws IllegalArgumentException if it is none
    static OnceTime of(String value) {
        return new OnceTime(TimeWords.parse("once", value));
    }

    public boolean isOff() {
        return millis == 0;
    }

    /// The value as users write it.
    public String word() {
        return TimeWords.of(millis);
    }
}
