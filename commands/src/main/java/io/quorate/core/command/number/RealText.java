package io.quorate.core.command.number;

import java.math.BigDecimal;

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

    public static String of(double value) {
        if (Double.isNaN(value)) return "nan";
        if (Double.isInfinite(value)) return value > 0 ? "inf" : "-inf";
        if (value == 0) return 1 / value < 0 ? "-0" : "0";
        if (isInteger(value)) return Long.toString((long) value);
        BigDecimal exact = GrisuDigits.of(Math.abs(value));
        String digits = exact.unscaledValue().toString();
        String sign = value < 0 ? "-" : "";
        return sign + (isPlain(digits.length(), -exact.scale()) ? exact.toPlainString() : scientific(digits, exact));
    }

    /// True if `digits` digits times ten to the power of `exponent` are written in plain notation.
    private static boolean isPlain(int digits, int exponent) {
        int magnitude = Math.abs(exponent + digits - 1);
        if (exponent >= 0) return magnitude < digits + ZEROS_MAX;
        return exponent > -ZEROS_MAX || magnitude < 4;
    }

    private static String scientific(String digits, BigDecimal exact) {
        int magnitude = digits.length() - 1 - exact.scale();
        String fraction = digits.length() > 1 ? "." + digits.substring(1) : "";
        return digits.charAt(0) + fraction + "e" + (magnitude < 0 ? "-" : "+") + Math.abs(magnitude);
    }
}
