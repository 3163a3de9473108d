package io.quorate.jobs.files;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The two ways to write a number: 1,234.5 and 1.234,5. Apostrophes and blanks may also group the digits.
enum DecimalMark {
    POINT('.', ','),
    COMMA(',', '.');

    /// No number of a table is longer, and the time to convert a text grows with the square of its length.
    private static final int CHARS_MAX = 100;

    private final char mark;

    @SuppressWarnings("ImmutableEnumChecker") // a Pattern is immutable
    private final Pattern pattern;

    DecimalMark(char mark, char group) {
        this.mark = mark;
        // Zeros in front make a text, such as a postal code. So does an exponent without sign or fraction: 12E3.
        String whole = "0|[1-9]\\d*|[1-9]\\d{0,2}(?<group>[" + group + "'’ \u00a0\u202f])\\d{3}(?:\\k<group>\\d{3})*";
        String fraction = "[" + mark + "]\\d+";
        pattern = Pattern.compile("[-+−]?(?:(?:" + whole + ")?" + fraction + "(?:[eE][-+]?\\d{1,3})?|(?:"
                + whole.replace("group", "other") + ")(?:[eE][-+]\\d{1,3})?)");
    }

    /// The value of a text, or null if it is no number with this mark.
    @Nullable
    BigDecimal parse(String text) {
        if (isPlainInteger(text)) return BigDecimal.valueOf(Long.parseLong(text));
        if (text.length() > CHARS_MAX) return null;
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) return null;
        var plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == mark) plain.append('.');
            else if (c == '−') plain.append('-');
            else if (c >= '0' && c <= '9' || "+-eE".indexOf(c) >= 0) plain.append(c);
        }
        return new BigDecimal(plain.toString());
    }

    /// The most frequent kind of number, which needs no pattern: up to 18 digits, the first of them not 0.
    private static boolean isPlainInteger(String text) {
        if (text.isEmpty() || text.length() > 18 || text.charAt(0) == '0') return false;
        for (int i = 0; i < text.length(); i++) if (text.charAt(i) < '0' || text.charAt(i) > '9') return false;
        return true;
    }
}
