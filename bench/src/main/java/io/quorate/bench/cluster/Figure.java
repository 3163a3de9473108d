package io.quorate.bench.cluster;

import io.quorate.bench.figures.Figures;

/// A measured figure of a store other than under load; lower is better.
///
/// @param most target for Quorate: at most this value
record Figure(String name, double value, String unit, double most) {
    boolean isMet() {
        return value <= most;
    }

    String text() {
        return name + " " + Figures.figure("%.2f", value) + " " + unit;
    }

    /// The target as the table shows it.
    String aim() {
        String verdict = isMet() ? "met" : "MISSED";
        return name + " <= " + Figures.plain(most) + " " + unit + " "
                + (Double.isNaN(value) ? "NOT MEASURED" : verdict);
    }
}
