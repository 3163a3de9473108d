package io.quorate.core.command.number;

import java.nio.charset.StandardCharsets;

/// Formats a double as Redis 7.2 and newer do.
///
/// Whole numbers up to 2^62 have all their digits. Other numbers have those of [GrisuDigits]: in plain notation unless
/// that is much longer than the digits themselves, else as `1.5e+21`.
public final class RealText {
    /// Largest whole number that Redis writes as an integer; doubles are exact there.
    private static final double INTEGER_MAX = 0x1p62;
    /// Most zeros between a number's last digit and its point in plain notation.
    private static final int ZEROS_MAX = 7;

    private RealText() {}

    /// True if the text is that of the value as a `long`.
    public static boolean isInteger(double value) {
        return Math.abs(value) <= INTEGER_MAX && Double.compare(value, (double) (long) value) == 0;
    }

    public static byte[] bytes(double value) {
        return of(value).getBytes(StandardCharsets.US_ASCII);
    }

    public static String of(double value) {
        if (Double.isNaN(value)) return "nan";
        if (Double.isInfinite(value)) return value > 0 ? "inf" : "-inf";
        if (value == 0) return 1 / value < 0 ? "-0" : "0";
        if (isInteger(value)) return Long.toString((long) value);
        GrisuDigits.Digits exact = GrisuDigits.of(Math.abs(value));
        String digits = Long.toString(exact.number());
        int exponent = exact.exponent();
        String text = isPlain(digits.length(), exponent) ? plain(digits, exponent) : scientific(digits, exponent);
        return value < 0 ? "-" + text : text;
    }

    /// True if `digits` digits times ten to the power of `exponent` are written in plain notation.
    private static boolean isPlain(int digits, int exponent) {
        int magnitude = Math.abs(exponent + digits - 1);
        if (exponent >= 0) return magnitude < digits + ZEROS_MAX;
        return exponent > -ZEROS_MAX || magnitude < 4;
    }

    private static String plain(String digits, int exponent) {
        if (exponent >= 0) return digits + "0".repeat(exponent);
        int point = digits.length() + exponent;
        return point > 0
                ? digits.substring(0, point) + "." + digits.substring(point)
                : "0." + "0".repeat(-point) + digits;
    }

    private static String scientific(String digits, int exponent) {
        int magnitude = digits.length() - 1 + exponent;
        String point = digits.length() > 1 ? "." : "";
        return digits.charAt(0) + point + digits.substring(1) + (magnitude < 0 ? "e" : "e+") + magnitude;
    }
}
