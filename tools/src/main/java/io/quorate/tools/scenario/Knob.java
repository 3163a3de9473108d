package io.quorate.tools.scenario;

import io.quorate.tools.report.Units;
import java.util.Locale;

/// The figures of scenarios that options can change. Times are in nanoseconds.
enum Knob {
    REQUESTS(10, 2_000),
    DELAY(Stage.MILLI, 200 * Stage.MILLI),
    DISTANCE(10 * Stage.MILLI, 500 * Stage.MILLI),
    /// Above half a second the other nodes outvote a clock.
    CLOCK_ERROR(Stage.MILLI, 400 * Stage.MILLI),
    PAUSE(10 * Stage.MILLI, 5 * Stage.SECOND),
    OUTAGE(100 * Stage.MILLI, 30 * Stage.SECOND),
    SALT(2, 64),
    SURGE(1, 10);

    private final long min;
    private final long max;

    Knob(long min, long max) {
        this.min = min;
        this.max = max;
    }

    String option() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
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
