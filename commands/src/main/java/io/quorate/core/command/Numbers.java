package io.quorate.core.command;

import java.nio.charset.StandardCharsets;

/// Integers as Redis writes and reads them: decimal, no sign but a minus, no leading zero, no space.
///
/// A number has exactly one text, so a string of this form can be stored as a number and read back unchanged.
public final class Numbers {
    /// Most digits of a signed 64-bit number.
    private static final int DIGITS_MAX = 19;

    private Numbers() {}

    /// True if bytes are a signed 64-bit number.
    public static boolean isInteger(byte[] bytes, int from, int to) {
        boolean isNegative = from < to && bytes[from] == '-';
        int first = isNegative ? from + 1 : from;
        int digits = to - first;
        if (digits < 1 || digits > DIGITS_MAX) return false;
        for (int i = first; i < to; i++) if (bytes[i] < '0' || bytes[i] > '9') return false;
        if (bytes[first] == '0') return digits == 1 && !isNegative;
        // With 19 digits the sum may overflow, and then it has the wrong sign: 10^19 is less than 2 * 2^63.
        return digits < DIGITS_MAX || (isNegative ? valueOf(bytes, from, to) < 0 : valueOf(bytes, from, to) > 0);
    }

    /// Parses a signed 64-bit number.
    ///
    /// @throws Refusal if the bytes are not one
    public static long integer(byte[] bytes, int from, int to) {
        if (!isInteger(bytes, from, to)) throw new Refusal(Errors.NOT_AN_INTEGER);
        return valueOf(bytes, from, to);
    }

    /// Parses a signed 64-bit number with a lower bound.
    ///
    /// @throws Refusal with the error if the bytes are no such number
    public static long atLeast(long min, byte[] bytes, String error) {
        if (!isInteger(bytes, 0, bytes.length)) throw new Refusal(error);
        long number = valueOf(bytes, 0, bytes.length);
        if (number < min) throw new Refusal(error);
        return number;
    }

    /// As [#atLeast], without a bound.
    public static long integer(byte[] bytes, String error) {
        return atLeast(Long.MIN_VALUE, bytes, error);
    }

    /// True if bytes are an unsigned number below 2^64. Redis reads cursors and the ids of entries less strictly than
    /// integers: white space, `+` and zeros may come first, and `-` may stand before zero.
    public static boolean isUnsigned(byte[] bytes) {
        int first = firstDigit(bytes);
        int digits = bytes.length - first;
        if (digits == 0 || digits > DIGITS_MAX + 1) return false;
        for (int i = first; i < bytes.length; i++) if (bytes[i] < '0' || bytes[i] > '9') return false;
        for (int i = 0; i < first; i++) if (bytes[i] == '-') return bytes[first] == '0';
        if (digits <= DIGITS_MAX) return true;
        // The first 19 digits are less than 10^19, and so fit into an unsigned number.
        long head = -valueBelowZero(bytes, first, first + DIGITS_MAX);
        int lastDigit = bytes[first + DIGITS_MAX] - '0';
        return Long.compareUnsigned(head, Long.divideUnsigned(-1L - lastDigit, 10)) <= 0;
    }

    /// Parses an unsigned number; the result has its 64 bits.
    public static long unsigned(byte[] digits) {
        return -valueBelowZero(digits, firstDigit(digits), digits.length);
    }

    /// The index behind white space, a sign and leading zeros. A zero at the end is not leading.
    private static int firstDigit(byte[] bytes) {
        int at = 0;
        while (at < bytes.length && (bytes[at] == ' ' || '\t' <= bytes[at] && bytes[at] <= '\r')) at++;
        if (at < bytes.length && (bytes[at] == '+' || bytes[at] == '-')) at++;
        while (at < bytes.length - 1 && bytes[at] == '0') at++;
        return at;
    }

    /// An argument whose sign is a direction.
    ///
    /// @throws Refusal if it is not a number, or is the lowest one, which has no positive counterpart
    public static long negatable(Execution execution, int place) {
        long number = execution.integer(place);
        if (number == Long.MIN_VALUE) {
            throw new Refusal(
                    "ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return number;
    }

    /// An argument that is a count.
    ///
    /// @throws Refusal if it is not a number, or negative
    public static long positive(Execution execution, int place) {
        return atLeast(0, execution.argument(place), "ERR value is out of range, must be positive");
    }

    /// The result of an increment.
    ///
    /// @throws Refusal if it does not fit
    public static long sum(long former, long increment) {
        long sum = former + increment;
        // The sum has overflowed if its sign differs from that of both operands.
        if (((former ^ sum) & (increment ^ sum)) < 0) throw new Refusal("ERR increment or decrement would overflow");
        return sum;
    }

    /// A number as bytes.
    public static byte[] bytes(long value) {
        return Long.toString(value).getBytes(StandardCharsets.US_ASCII);
    }

    private static long valueOf(byte[] bytes, int from, int to) {
        boolean isNegative = bytes[from] == '-';
        return isNegative ? valueBelowZero(bytes, from + 1, to) : -valueBelowZero(bytes, from, to);
    }

    /// Sums up digits below zero, where the range has one number more; modulo 2^64 if there are too many digits.
    private static long valueBelowZero(byte[] bytes, int from, int to) {
        long value = 0;
        for (int i = from; i < to; i++) value = 10 * value - (bytes[i] - '0');
        return value;
    }
}
