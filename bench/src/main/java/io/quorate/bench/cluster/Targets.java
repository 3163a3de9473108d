package io.quorate.bench.cluster;

import java.io.PrintStream;
import java.util.Locale;

/// Prints figures beside their targets.
final class Targets {
    private final PrintStream out;
    private boolean areMet = true;

    Targets(PrintStream out) {
        this.out = out;
    }

    void judge(String name, double value, String unit, boolean isMet, String limit) {
        out.printf(Locale.ROOT, "%-58s %9.2f %-2s %s %s%n", name, value, unit, limit, isMet ? "met" : "MISSED");
        areMet &= isMet;
    }

    boolean areMet() {
        return areMet;
    }
}
