package io.quorate.core.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/// Numbers as text, read as C's `strtod` and written as its `printf` do.
public final class Numerals {
    /// The significant digits with which Lua writes a number.
    public static final int DIGITS = 14;

    /// Decimals with so many digits survive the way to a double and back.
    private static final int EXACT_DIGITS = 15;

    /// Digits of a numeral that are converted. More than 768 cannot change a double, unless all others are zero.
    private static final int SIGNIFICANT_MAX = 800;

    /// An exponent beyond which nothing changes, however many digits there are.
    private static final long EXPONENT_MAX = 1L << 40;

    /// A number at the start of some text.
    ///
    /// @param end the place behind it
    public record Scanned(double value, int end) {}

    private Numerals() {}

    // ---- Reading ----

    /// The number that a string stands for; null if there is none. Spaces may surround it.
    public static @Nullable Double parse(byte[] text) {
        Scanned found = scan(text, skipSpaces(text, 0));
        if (found == null || at(text, skipSpaces(text, found.end)) != 0) return null;
        return Double.valueOf(found.value);
    }

    /// The place of the next character that is no space.
    public static int skipSpaces(byte[] text, int from) {
        int next = from;
        while (at(text, next) == ' ' || at(text, next) >= '\t' && at(text, next) <= '\r') next++;
        return next;
    }

    /// The byte at a place; zero behind the end.
    public static int at(byte[] text, int place) {
        return place < text.length ? text[place] & 0xFF : 0;
    }

    /// The value of an ASCII digit or letter; -1 if it is no digit of the base.
    public static int digit(int c, int base) {
        return c < 128 ? Character.digit(c, base) : -1;
    }

    public static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    /// Reads the longest number that begins at a place; null if none does.
    public static @Nullable Scanned scan(byte[] text, int from) {
        double sign = at(text, from) == '-' ? -1 : 1;
        int begin = sign < 0 || at(text, from) == '+' ? from + 1 : from;
        if (hasWord(text, begin, "inf")) {
            return new Scanned(sign * Double.POSITIVE_INFINITY, begin + (hasWord(text, begin, "infinity") ? 8 : 3));
        }
        if (hasWord(text, begin, "nan"))
            return new Scanned(Math.copySign(Double.NaN, sign), behindNan(text, begin + 3));
        Scanned hexadecimal = hasWord(text, begin, "0x") ? scanDigits(text, begin + 2, 16, sign) : null;
        return hexadecimal != null ? hexadecimal : scanDigits(text, begin, 10, sign);
    }

    /// True if a word in lower case stands at a place, in any case.
    public static boolean hasWord(byte[] text, int place, String word) {
        for (int i = 0; i < word.length(); i++) {
            int c = at(text, place + i);
            if ((c >= 'A' && c <= 'Z' ? c + 32 : c) != word.charAt(i)) return false;
        }
        return true;
    }

    private static int behindNan(byte[] text, int from) {
        if (at(text, from) != '(') return from;
        int next = from + 1;
        while (digit(at(text, next), 36) >= 0 || at(text, next) == '_') next++;
        return at(text, next) == ')' ? next + 1 : from;
    }

    private static @Nullable Scanned scanDigits(byte[] text, int begin, int base, double sign) {
        int point = begin;
        long whole = 0;
        for (int digit; (digit = digit(at(text, point), base)) >= 0; point++) whole = whole * base + digit;
        int end = point;
        if (at(text, end) == '.') {
            do end++;
            while (digit(at(text, end), base) >= 0);
        }
        if (point == begin && end <= point + 1) return null;

        int next = end;
        long exponent = 0;
        if ((at(text, end) | 0x20) == (base == 10 ? 'e' : 'p')) {
            boolean isNegative = at(text, end + 1) == '-';
            int place = isNegative || at(text, end + 1) == '+' ? end + 2 : end + 1;
            for (int digit; (digit = digit(at(text, place), 10)) >= 0; next = ++place) {
                exponent = Math.min(exponent * 10 + digit, EXPONENT_MAX);
            }
            if (isNegative) exponent = -exponent;
        }
        boolean isShortAndWhole = next == point && point - begin <= EXACT_DIGITS;
        return new Scanned(sign * (isShortAndWhole ? whole : convert(text, begin, point, end, base, exponent)), next);
    }

    /// Has Java convert the digits that matter, so that a numeral of any length needs little memory.
    private static double convert(byte[] text, int begin, int point, int end, int base, long exponent) {
        int first = begin;
        while (first < end && (first == point || text[first] == '0')) first++;
        var digits = new StringBuilder(base == 10 ? "0." : "0x0.");
        for (int i = first; i < end && digits.length() <= SIGNIFICANT_MAX; i++) {
            if (i != point && (digits.length() < SIGNIFICANT_MAX || text[i] != '0')) digits.append((char) text[i]);
        }
        long places = first > point ? point - first + 1L : (long) point - first;
        digits.append(base == 10 ? "0e" : "0p").append(exponent + (base == 10 ? places : 4 * places));
        return Double.parseDouble(digits.toString());
    }

    // ---- Writing ----

    /// A number as Lua writes it.
    public static String format(double number) {
        return general(number, DIGITS, false);
    }

    static byte[] bytes(double number) {
        return format(number).getBytes(ISO_8859_1);
    }

    /// The format `%g`.
    ///
    /// @param digits significant digits, at least 1
    /// @param keepsZeros the flag `#`: the point and the zeros behind it stay
    public static String general(double number, int digits, boolean keepsZeros) {
        long whole = (long) number;
        boolean isUsual = digits >= DIGITS && !keepsZeros;
        if (isUsual && whole == number && whole != 0 && Math.abs(number) < 1e14) return Long.toString(whole);
        if (!Double.isFinite(number)) return special(number);
        BigDecimal rounded = rounded(number, digits);
        int exponent = exponentOf(rounded);
        int shown = keepsZeros ? digits : rounded.stripTrailingZeros().precision();
        if (exponent < -4 || exponent >= digits) return sign(number) + withExponent(rounded, shown - 1, keepsZeros);
        return sign(number) + plain(rounded, Math.max(0, shown - 1 - exponent), keepsZeros);
    }

    /// The format `%e`.
    ///
    /// @param keepsPoint the flag `#`
    public static String scientific(double number, int decimals, boolean keepsPoint) {
        if (!Double.isFinite(number)) return special(number);
        return sign(number) + withExponent(rounded(number, decimals + 1), decimals, keepsPoint);
    }

    /// The format `%f`.
    ///
    /// @param keepsPoint the flag `#`
    public static String fixed(double number, int decimals, boolean keepsPoint) {
        if (!Double.isFinite(number)) return special(number);
        return sign(number) + plain(new BigDecimal(Math.abs(number)), decimals, keepsPoint);
    }

    private static String sign(double number) {
        return Double.doubleToRawLongBits(number) < 0 ? "-" : "";
    }

    private static String special(double number) {
        return sign(number) + (Double.isNaN(number) ? "nan" : "inf");
    }

    /// The amount of a number, with at most so many digits.
    private static BigDecimal rounded(double number, int digits) {
        double amount = Math.abs(number);
        if (digits <= EXACT_DIGITS && amount >= Double.MIN_NORMAL) {
            BigDecimal shortest = BigDecimal.valueOf(amount); // far cheaper than the exact value
            if (shortest.precision() <= digits) return shortest;
        }
        return new BigDecimal(amount).round(new MathContext(digits, RoundingMode.HALF_EVEN));
    }

    private static int exponentOf(BigDecimal amount) {
        return amount.precision() - amount.scale() - 1;
    }

    private static String plain(BigDecimal amount, int decimals, boolean keepsPoint) {
        String text = amount.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
        return keepsPoint && decimals == 0 ? text + "." : text;
    }

    private static String withExponent(BigDecimal amount, int decimals, boolean keepsPoint) {
        int exponent = exponentOf(amount);
        return plain(amount.scaleByPowerOfTen(-exponent), decimals, keepsPoint)
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }

    // ---- Whole numbers ----

    /// A number as C converts it to a `long` on x86: what does not fit becomes the lowest number.
    public static long toLong(double number) {
        return number < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }

    /// A number as C converts it to an `unsigned long` on x86.
    public static long toUnsigned(double number) {
        return number >= 0x1p63 ? toLong(number - 0x1p63) ^ Long.MIN_VALUE : toLong(number);
    }
}
