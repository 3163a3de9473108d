package io.quorate.bench.headline;

import io.quorate.bench.figures.Figures;
import java.util.List;

/// A published row of a benchmark.
///
/// @param row its name for the option `--only`
/// @param title its name in the manual, in Markdown
/// @param peers the first one decides which lines the README shows
record Line(String row, String title, Unit unit, List<Peer> peers) {
    enum Unit {
        RATE,
        SECONDS,
        MEGABYTES;

        String of(double value) {
            return switch (this) {
                case RATE -> Figures.rate(value) + "/s";
                case SECONDS -> Figures.figure("%.2f s", value);
                case MEGABYTES -> Figures.figure("%.0f MB", value);
            };
        }
    }

    static Line rate(String row, String title, Peer... peers) {
        return new Line(row, title, Unit.RATE, List.of(peers));
    }

    boolean isRate() {
        return unit == Unit.RATE;
    }
}
