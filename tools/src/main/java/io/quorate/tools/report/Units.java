package io.quorate.tools.report;

import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the values of options. Each method throws [IllegalArgumentException] with the option, the value and its
/// bounds.
public final class Units {
    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,18})?) ?([a-z]*)");

    private static final Map<String, Double> TIMES = Map.of(
            "us",
            1e-6,
            "ms",
            1e-3,
            "s",
            1.0,
            "m",
            Figure.MINUTE,
            "min",
            Figure.MINUTE,
            "h",
            Figure.HOUR,
            "d",
            Figure.DAY);
    private static final Map<String, Double> COUNTS = Map.of("", 1.0, "k", 1e3, "m", 1e6);
    private static final Pattern SIZE = Pattern.compile("b?|([kmgtp])i?b?");

    private Units() {}

    /// A size such as `1.5tib`. As in a node's configuration, `gb` is a power of 1,024, too.
    public static double bytes(String option, String text, double min, double max) {
        return amount(option, text, min, max, Figure::bytes, "a size such as 500gib,", unit -> {
            Matcher size = SIZE.matcher(unit);
            if (!size.matches()) return Double.NaN;
            return size.group(1) == null ? 1 : Math.pow(1_024, 1 + "kmgtp".indexOf(size.group(1)));
        });
    }

    /// A time such as `80ms`, in seconds.
    public static double seconds(String option, String text, double min, double max) {
        return amount(
                option,
                text,
                min,
                max,
                Figure::seconds,
                "a time such as 80ms, 10m or 6h,",
                unit -> TIMES.getOrDefault(unit, Double.NaN));
    }

    /// A number such as `0.5` or `20k`.
    public static double number(String option, String text, double min, double max) {
        return amount(
                option, text, min, max, Figure::number, "a number", unit -> COUNTS.getOrDefault(unit, Double.NaN));
    }

    /// A whole number such as `10` or `10k`.
    public static int count(String option, String text, int min, int max) {
        double number = number(option, text, min, max);
        if (number != Math.rint(number))
            throw new IllegalArgumentException(option + ": " + text + " (must be a whole number)");
        return (int) number;
    }

    private static double amount(
            String option,
            String text,
            double min,
            double max,
            DoubleFunction<Figure> shown,
            String kind,
            ToDoubleFunction<String> factors) {
        Matcher amount = AMOUNT.matcher(text.strip().toLowerCase(Locale.ROOT));
        double value = amount.matches()
                ? Double.parseDouble(amount.group(1)) * factors.applyAsDouble(amount.group(2))
                : Double.NaN;
        if (value >= min && value <= max) return value;
        throw new IllegalArgumentException(option + ": '" + text + "' (must be " + kind + " from " + shown.apply(min)
                + " to " + shown.apply(max) + ")");
    }
}
