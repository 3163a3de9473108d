package io.quorate.bench.cluster;

import io.quorate.bench.figures.Figures;

/// A measured figure of a store other than under load.
///
/// @param bound target for Quorate
/// @param isLeast whether the value must be at least the bound, instead of at most
record Figure(String name, double value, String unit, double bound, boolean isLeast) {
    /// A figure of which lower is better.
    Figure(String name, double value, String unit, double most) {
        this(name, value, unit, most, false);
    }

    boolean isMet() {
        return isLeast ? value >= bound : value <= bound;
    }

    String text() {
        return name + " " + Figures.figure("%.2f", value) + " " + unit;
    }

    /// The target as the table shows it.
    String aim() {
        String verdict = isMet() ? "met" : "MISSED";
        return name + (isLeast ? " >= " : " <= ") + Figures.plain(bound) + " " + unit + " "
                + (Double.isNaN(value) ? "NOT MEASURED" : verdict);
    }
}
