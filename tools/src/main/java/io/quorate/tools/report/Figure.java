package io.quorate.tools.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/// A number, and the way in which people read it.
///
/// @param unit ends the figure's name in JSON; empty for counts and shares
public record Figure(Number value, String unit, String text) {
    public static final double MINUTE = 60;
    public static final double HOUR = 3_600;
    public static final double DAY = 86_400;

    private static final List<String> SIZES = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

    public static Figure count(long count) {
        return new Figure(count, "", String.format(Locale.ROOT, "%,d", count));
    }

    public static Figure number(double number) {
        return new Figure(number, "", digits(number));
    }

    /// @param share 0 to 1
    public static Figure share(double share) {
        boolean isSmall = share < 0.01;
        return new Figure(
                share, "", (isSmall ? digits(100 * share) : String.format(Locale.ROOT, "%.1f", 100 * share)) + " %");
    }

    public static Figure bytes(double bytes) {
        int power = 0;
        while (power < SIZES.size() - 1 && bytes >= Math.pow(1_024, power + 1)) power++;
        return new Figure(Math.round(bytes), "bytes", digits(bytes / Math.pow(1_024, power)) + " " + SIZES.get(power));
    }

    public static Figure seconds(double seconds) {
        String text;
        if (seconds < 1) text = digits(seconds * 1_000) + " ms";
        else if (seconds < 2 * MINUTE) text = digits(seconds) + " s";
        else if (seconds < 2 * HOUR) text = digits(seconds / MINUTE) + " min";
        else if (seconds < 2 * DAY) text = digits(seconds / HOUR) + " h";
        else text = digits(seconds / DAY) + " days";
        return new Figure(seconds, "seconds", text);
    }

    public static Figure nanos(long nanos) {
        return seconds(nanos / 1e9);
    }

    /// Three significant digits, but all in front of the point.
    private static String digits(double number) {
        if (Math.abs(number) >= 100) return String.format(Locale.ROOT, "%,.0f", number);
        return new BigDecimal(number, new MathContext(3)).stripTrailingZeros().toPlainString();
    }

    @Override
    public String toString() {
        return text;
    }
}
