package io.quorate.bench.aging;

import io.quorate.bench.figures.Figures;
import java.util.List;

/// The first and the last window of a workload.
record AgingRow(String name, Window first, Window last) {
    static final List<String> HEADER =
            List.of("workload", "first /s", "last /s", "slower", "first CPU", "last CPU", "aim");

    private static final double SLOWER_MAX = 1.5;
    private static final double TOP_500_RATE_MIN = 10_000;

    /// @param rate rounds a second
    /// @param cpuMicros processor time of all nodes for a round
    record Window(double rate, double cpuMicros) {}

    /// The time of a round in the last window, by that in the first.
    double slowdown() {
        return first.rate() / last.rate();
    }

    boolean meetsAim() {
        return slowdown() <= SLOWER_MAX && (!name.equals(Churn.TOP_500) || last.rate() >= TOP_500_RATE_MIN);
    }

    List<String> cells() {
        String aim =
                SLOWER_MAX + "x" + (name.equals(Churn.TOP_500) ? ", " + Figures.rate(TOP_500_RATE_MIN) + "/s" : "");
        return List.of(
                name,
                Figures.rate(first.rate()),
                Figures.rate(last.rate()),
                Figures.figure("%.2fx", slowdown()),
                Figures.figure("%.0f", first.cpuMicros()),
                Figures.figure("%.0f", last.cpuMicros()),
                aim + (meetsAim() ? ": met" : ": MISSED"));
    }
}
