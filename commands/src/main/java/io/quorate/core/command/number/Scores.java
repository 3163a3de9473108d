package io.quorate.core.command.number;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses scores: all that C's `strtod` accepts, without surrounding text or leading space.
public final class Scores {
    /// The quantifiers are possessive: otherwise the time to refuse many digits with a letter behind them would grow
    /// with the square of their number.
    private static final Pattern DECIMAL = Pattern.compile("[-+]?([0-9]++\\.?+[0-9]*+|\\.[0-9]++)([eE][-+]?[0-9]++)?");

    private static final Pattern HEXADECIMAL =
            Pattern.compile("[-+]?0[xX]([0-9a-fA-F]++\\.?+[0-9a-fA-F]*+|\\.[0-9a-fA-F]++)([pP][-+]?[0-9]++)?");
    private static final Pattern INFINITE = Pattern.compile("[-+]?inf(inity)?", Pattern.CASE_INSENSITIVE);

    /// Whole numbers of so many digits are doubles without rounding.
    private static final int EXACT_DIGITS_MAX = 15;

    /// Numbers of so many digits are in range, unless they have an exponent.
    private static final int PLAIN_DIGITS_MAX = 300;

    private Scores() {}

    /// Parses a score.
    ///
    /// @return null if the bytes are not a valid score
    public static @Nullable Double parse(byte[] bytes) {
        Double usual = parseUsual(bytes);
        if (usual != null) return usual;
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        Double value = parse(text);
        if (value == null || INFINITE.matcher(text).matches()) return value;
        boolean isOutOfRange = value.isInfinite() || value == 0 && hasOtherDigitThanZero(text);
        return isOutOfRange ? null : value;
    }

    /// Parses the forms that most scores and bounds have, for which a pattern would cost ten times as much.
    ///
    /// @return null for any other form
    private static @Nullable Double parseUsual(byte[] bytes) {
        if (bytes.length <= EXACT_DIGITS_MAX && Numbers.isInteger(bytes, 0, bytes.length)) {
            return (double) Numbers.integer(bytes, 0, bytes.length);
        }
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        return switch (text) {
            case "+inf", "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            default -> isPlain(bytes) ? Double.valueOf(text) : null;
        };
    }

    /// True for digits with at most one point and a minus sign, such as a time in seconds.
    private static boolean isPlain(byte[] bytes) {
        if (bytes.length == 0 || bytes.length > PLAIN_DIGITS_MAX) return false;
        boolean hasDigit = false;
        boolean hasPoint = false;
        for (int i = bytes[0] == '-' ? 1 : 0; i < bytes.length; i++) {
            if (bytes[i] >= '0' && bytes[i] <= '9') hasDigit = true;
            else if (bytes[i] == '.' && !hasPoint) hasPoint = true;
            else return false;
        }
        return hasDigit;
    }

    /// Parses a score as the bound of a range, where Redis accepts any result of `strtod`: empty text is 0, and a
    /// number out of range becomes infinite or 0.
    public static @Nullable Double parseLoosely(byte[] bytes) {
        Double usual = parseUsual(bytes);
        if (usual != null) return usual;
        String text = new String(bytes, StandardCharsets.ISO_8859_1).stripLeading();
        return text.isEmpty() ? Double.valueOf(0) : parse(text);
    }

    /// Parses a weight of `SORT`, up to the first NUL: as a score, but empty text is 0 and leading space is ignored.
    ///
    /// @return null if the bytes are not a number
    public static @Nullable Double parseWeight(byte[] bytes) {
        int length = 0;
        while (length < bytes.length && bytes[length] != 0) length++;
        if (length == 0) return 0.0;
        int from = 0;
        while (from < length && (bytes[from] == ' ' || bytes[from] >= '\t' && bytes[from] <= '\r')) from++;
        return parse(Arrays.copyOfRange(bytes, from, length));
    }

    private static @Nullable Double parse(String text) {
        if (INFINITE.matcher(text).matches()) {
            return text.charAt(0) == '-' ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        if (DECIMAL.matcher(text).matches()) return Double.valueOf(text);
        if (!HEXADECIMAL.matcher(text).matches()) return null;
        boolean hasExponent = text.indexOf('p') >= 0 || text.indexOf('P') >= 0;
        return Double.valueOf(hasExponent ? text : text + "p0"); // Java requires an exponent
    }

    private static boolean hasOtherDigitThanZero(String text) {
        boolean isHexadecimal = text.contains("x") || text.contains("X");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isHexadecimal ? c == 'p' || c == 'P' : c == 'e' || c == 'E') return false;
            if (c >= '1' && c <= '9' || isHexadecimal && Character.digit(c, 16) > 0) return true;
        }
        return false;
    }

    /// An argument as a score.
    ///
    /// @throws Refusal if it is not one
    public static double of(Execution execution, int place) {
        Double score = parse(execution.argument(place));
        if (score == null) throw new Refusal(Errors.NOT_A_FLOAT);
        return score;
    }
}
