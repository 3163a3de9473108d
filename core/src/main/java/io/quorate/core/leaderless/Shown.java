package io.quorate.core.leaderless;

import io.quorate.core.merge.Dotted;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The value of a cell where values merge by type: the newest one that was set, plus all increments that its writer had
/// not seen. A text that is no number is shown without them.
final class Shown {
    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]{1,40}(\\.[0-9]{1,40})?([eE][-+]?[0-9]{1,2})?");
    private static final int NUMBER_BYTES_MAX = 90;
    /// Digits that always fit into a `long`.
    private static final int LONG_DIGITS = 18;
    /// Digits after the point that Redis prints.
    private static final int FRACTION_DIGITS = 17;

    private static final byte[] NO_BYTES = {};

    private Shown() {}

    /// The value as text. Empty for a cell without a value.
    static byte[] text(Dotted cell) {
        byte[] set = cell.value().orElse(NO_BYTES);
        if (cell.amount().isEmpty()) return set;
        BigDecimal exact = exact(cell);
        return exact == null ? set : text(exact);
    }

    /// A number as Redis prints it.
    private static byte[] text(BigDecimal exact) {
        BigDecimal printed =
                exact.scale() > FRACTION_DIGITS ? exact.setScale(FRACTION_DIGITS, RoundingMode.HALF_EVEN) : exact;
        String text = printed.scale() == 0 || printed.signum() == 0
                ? printed.setScale(0, RoundingMode.UNNECESSARY).toString()
                : printed.stripTrailingZeros().toPlainString();
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /// The exact number; null if the value is none.
    static @Nullable BigDecimal exact(Dotted cell) {
        Optional<byte[]> set = cell.value();
        BigDecimal number = set.isEmpty() ? BigDecimal.ZERO : number(set.get());
        return number == null ? null : number.add(cell.amount().orElse(BigDecimal.ZERO));
    }

    /// A decimal number of moderate length; null if the text is none.
    static @Nullable BigDecimal number(byte[] text) {
        if (text.length == 0 || text.length > NUMBER_BYTES_MAX) return null;
        String string = new String(text, StandardCharsets.ISO_8859_1);
        if (isShortCount(text)) return BigDecimal.valueOf(Long.parseLong(string));
        return NUMBER.matcher(string).matches() ? new BigDecimal(string) : null;
    }

    /// True for digits alone that fit into a `long`, as most counters are.
    private static boolean isShortCount(byte[] text) {
        for (byte digit : text) if (digit < '0' || digit > '9') return false;
        return text.length <= LONG_DIGITS;
    }

    /// The score of a member.
    static double score(Dotted cell) {
        BigDecimal exact = exact(cell);
        if (exact != null) return exact.doubleValue();
        String text = new String(cell.value().orElse(NO_BYTES), StandardCharsets.ISO_8859_1);
        return switch (text) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
    }
}
