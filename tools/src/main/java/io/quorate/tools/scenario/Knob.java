package io.quorate.tools.scenario;

import io.quorate.tools.report.Units;
import java.util.Locale;
import picocli.CommandLine.Model.OptionSpec;

/// The figures of scenarios that options can change. Times are in nanoseconds.
enum Knob {
    REQUESTS(10, 2_000, "Number of requests, or of rounds."),
    DELAY(Stage.MILLI, 200 * Stage.MILLI, "Delay of each message to or from the slow node."),
    DISTANCE(10 * Stage.MILLI, 500 * Stage.MILLI, "Round trip between two regions."),
    /// Above half a second the other nodes outvote a clock.
    CLOCK_ERROR(Stage.MILLI, 400 * Stage.MILLI, "Lead of the fast clock."),
    PAUSE(10 * Stage.MILLI, 5 * Stage.SECOND, "Time for which a client or a node stands still."),
    OUTAGE(100 * Stage.MILLI, 30 * Stage.SECOND, "Length of the network partition."),
    SALT(2, 64, "Parts of the hot counter."),
    SURGE(1, 10, "Load of the surge, as a multiple of the capacity.");

    private final long min;
    private final long max;
    private final String description;

    Knob(long min, long max, String description) {
        this.min = min;
        this.max = max;
        this.description = description;
    }

    String option() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    OptionSpec.Builder declaration() {
        return OptionSpec.builder(option())
                .type(String.class)
                .paramLabel(isTime() ? "TIME" : "N")
                .description(description);
    }

    private boolean isTime() {
        return min >= Stage.MILLI;
    }

    long parse(String text) {
        if (!isTime()) return Units.count(option(), text, (int) min, (int) max);
        return Math.round(1e9 * Units.seconds(option(), text, min / 1e9, max / 1e9));
    }

    /// A value as an option takes it.
    String word(long value) {
        if (!isTime()) return Long.toString(value);
        if (value % Stage.SECOND == 0) return value / Stage.SECOND + "s";
        return value % Stage.MILLI == 0 ? value / Stage.MILLI + "ms" : Math.ceilDiv(value, 1_000) + "us";
    }
}
