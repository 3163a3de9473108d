package io.quorate.bench.figures;

import java.util.List;
import java.util.Locale;

/// Formats figures for tables. Three digits are as precise as the measurements.
public final class Figures {
    private Figures() {}

    /// The median; of an even number of figures the lower one in the middle, and of none NaN.
    public static double median(List<Double> figures) {
        return figures.stream()
                .sorted()
                .skip((figures.size() - 1) / 2)
                .findFirst()
                .orElse(Double.NaN);
    }

    /// A figure with its unit: `9.41k/s`, `1.20 s`, `3`.
    public static String amount(double value, String unit) {
        if (!Double.isFinite(value)) return "-";
        return number(value, unit) + suffix(unit);
    }

    /// A unit as it follows a number.
    static String suffix(String unit) {
        return List.of("", "x", Reading.RATE).contains(unit) ? unit : " " + unit;
    }

    /// Two figures in brackets, behind a space.
    static String range(double low, double high, String unit) {
        return " [" + number(low, unit) + (low < 0 ? " to " : "-") + number(high, unit) + "]";
    }

    private static String number(double value, String unit) {
        if (unit.isEmpty()) return figure("%.0f", value);
        return unit.equals(Reading.RATE) ? rate(value) : threeDigits(value);
    }

    /// A rate with three digits: `873`, `9.41k`, `101k`, `1.24M`.
    public static String rate(double perSecond) {
        if (perSecond < 1e3) return figure("%.0f", perSecond);
        if (perSecond < 1e6) return threeDigits(perSecond / 1e3) + "k";
        return threeDigits(perSecond / 1e6) + "M";
    }

    /// A duration in microseconds, or in milliseconds with `m`: `47`, `873`, `1.24m`, `101m`.
    static String micros(double micros) {
        return micros < 1e3 || Double.isNaN(micros) ? figure("%.0f", micros) : millis(micros) + "m";
    }

    /// A duration in microseconds as milliseconds: `0.05`, `1.24`, `101`.
    public static String millis(double micros) {
        return threeDigits(micros / 1e3);
    }

    /// A number with three digits: `9.50`, `45.0`, `101`.
    static String threeDigits(double number) {
        return figure(number < 9.995 ? "%.2f" : number < 99.95 ? "%.1f" : "%.0f", number);
    }

    /// A formatted number, or a dash if it is not finite.
    public static String figure(String format, double number) {
        return Double.isFinite(number) ? String.format(Locale.ROOT, format, number) : "-";
    }

    /// A number without needless digits: `4`, `0.25`.
    public static String plain(double number) {
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }
}
