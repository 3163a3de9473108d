package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.spark.sql.types.Decimal;
import org.apache.spark.sql.types.DecimalType;

/// Numbers as text. Each method that reads one throws a [NumberFormatException] or an [ArithmeticException] if it
/// cannot.
///
/// A *plain* number is written as in JSON: without a plus sign or leading zeros. Other digits, such as `00123`, are
/// often names, which a number would damage.
final class Numbers {
    private static final Pattern PLAIN = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d{1,3})?");
    private static final Pattern ANY = Pattern.compile("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,3})?");
    /// A long has room for all numbers of so many digits.
    private static final int LONG_DIGITS = 18;
    /// A double keeps so many digits.
    private static final int DOUBLE_DIGITS = 15;
    /// Longer texts are not parsed, because the time for that grows with the square of the length.
    private static final int LENGTH_MAX = 400;

    private Numbers() {}

    static boolean isPlain(String text) {
        if (text.isEmpty() || text.charAt(0) > '9') return false;
        return isShortAndPlain(text)
                || text.length() <= LENGTH_MAX && PLAIN.matcher(text).matches();
    }

    /// @param exact whether only the text that the number prints as is accepted
    static long whole(byte[] text, boolean exact) {
        int start = text.length > 1 && text[0] == '-' ? 1 : 0;
        if (text.length > start && text.length - start <= LONG_DIGITS && text[start] != '0') {
            long number = 0;
            int at = start;
            while (at < text.length && text[at] >= '0' && text[at] <= '9') number = number * 10 + text[at++] - '0';
            if (at == text.length) return start == 0 ? number : -number;
        }
        String string = new String(text, ISO_8859_1);
        long number = string.equals("0") ? 0 : parse(string, exact).longValueExact();
        if (exact && !Long.toString(number).equals(string)) throw new NumberFormatException();
        return number;
    }

    /// @param exact whether a number is refused if it is not plain, or has more digits than a double keeps
    static double real(String text, boolean exact) {
        if (isShortAndPlain(text)) return Double.parseDouble(text);
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "nan" -> Double.NaN;
            case "infinity", "+infinity", "inf", "+inf" -> Double.POSITIVE_INFINITY;
            case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
            default -> {
                BigDecimal written = parse(text, exact);
                double number = Double.parseDouble(text);
                if (Double.isInfinite(number) || exact && !keeps(number, written)) throw new ArithmeticException();
                yield number;
            }
        };
    }

    static Decimal decimal(String text, DecimalType type, boolean exact) {
        BigDecimal number = parse(text, exact).setScale(type.scale(), RoundingMode.UNNECESSARY);
        if (number.precision() > type.precision()) throw new ArithmeticException();
        return Decimal.apply(number, type.precision(), type.scale());
    }

    private static BigDecimal parse(String text, boolean exact) {
        boolean isNumber = isShortAndPlain(text)
                || text.length() <= LENGTH_MAX
                        && (exact ? PLAIN : ANY).matcher(text).matches();
        if (!isNumber) throw new NumberFormatException();
        return new BigDecimal(text);
    }

    /// The usual case, without a regular expression: a scan asks this for millions of values.
    static boolean isShortAndPlain(String text) {
        int length = text.length();
        int start = text.startsWith("-") ? 1 : 0;
        int point = text.indexOf('.');
        if (length == start || length > DOUBLE_DIGITS || point == start || point == length - 1) return false;
        if (text.charAt(start) == '0' && length > start + 1 && point != start + 1) return false;
        for (int at = start; at < length; at++) {
            if (at != point && (text.charAt(at) < '0' || text.charAt(at) > '9')) return false;
        }
        return true;
    }

    private static boolean keeps(double number, BigDecimal written) {
        return BigDecimal.valueOf(number).compareTo(written) == 0
                || new BigDecimal(number)
                                .round(new MathContext(written.precision()))
                                .compareTo(written)
                        == 0;
    }
}
