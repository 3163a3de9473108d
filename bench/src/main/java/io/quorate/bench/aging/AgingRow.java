package io.quorate.bench.aging;

import io.quorate.bench.figures.Figures;
import java.util.List;

/// The totals of a workload on fresh data and on aged data.
record AgingRow(String name, Total fresh, Total aged) {
    static final List<String> HEADER =
            List.of("workload", "fresh /s", "aged /s", "slower", "fresh CPU", "aged CPU", "aim");

    private static final double SLOWER_MAX = 1.5;
    private static final double TOP_500_RATE_MIN = 10_000;

    /// @param rate rounds a second
    /// @param cpuMicros processor time of the side's nodes for a round
    record Total(double rate, double cpuMicros) {}

    /// The time of a round on aged data, divided by that on fresh data.
    double slowdown() {
        return fresh.rate() / aged.rate();
    }

    boolean meetsAim() {
        return slowdown() <= SLOWER_MAX && (!name.equals(Churn.TOP_500) || aged.rate() >= TOP_500_RATE_MIN);
    }

    List<String> cells() {
        String aim =
                SLOWER_MAX + "x" + (name.equals(Churn.TOP_500) ? ", " + Figures.rate(TOP_500_RATE_MIN) + "/s" : "");
        return List.of(
                name,
                Figures.rate(fresh.rate()),
                Figures.rate(aged.rate()),
                Figures.figure("%.2fx", slowdown()),
                Figures.figure("%.0f", fresh.cpuMicros()),
                Figures.figure("%.0f", aged.cpuMicros()),
                aim + (meetsAim() ? ": met" : ": MISSED"));
    }
}
