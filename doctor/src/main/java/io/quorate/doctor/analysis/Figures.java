package io.quorate.doctor.analysis;

import java.util.Locale;

/// Writes figures for people.
public final class Figures {
    private static final String[] UNITS = {"kB", "MB", "GB", "TB", "PB"};

    private Figures() {}

    /// A duration, such as `4.2 s`.
    public static String time(long millis) {
        if (millis < 1_000) return millis + " ms";
        if (millis < 120_000) return decimal(millis / 1e3, 1) + " s";
        if (millis < 7_200_000) return decimal(millis / 60e3, 1) + " min";
        return decimal(millis / 3_600e3, 1) + " h";
    }

    /// A duration that was computed.
    public static String time(double millis) {
        return time(Math.round(millis));
    }

    /// A size in powers of 1,000, such as `1.5 GB`.
    public static String bytes(long bytes) {
        if (bytes < 1_000) return bytes + " B";
        int unit = 0;
        double number = bytes / 1e3;
        for (; number >= 1_000 && unit < UNITS.length - 1; unit++) number /= 1_000;
        return decimal(number, 1) + " " + UNITS[unit];
    }

    /// A share between 0 and 1, such as `5.0 %`.
    public static String percent(double share) {
        if (share > 0 && share < 0.0001) return "less than 0.01 %";
        return decimal(100 * share, share >= 0.1 ? 0 : share >= 0.01 ? 1 : 2) + " %";
    }

    /// A factor, such as `2.5 times`.
    public static String times(double factor) {
        return decimal(factor, factor < 10 ? 1 : 0) + " times";
    }

    /// A number with its noun, such as `1 core` or `1,024 cores`.
    public static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    private static String decimal(double number, int decimals) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", number);
    }
}
