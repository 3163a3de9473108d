package io.quorate.bench.figures;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The options that the comparisons share.
///
/// @param rounds how long each row is measured
/// @param window length of a window
/// @param warmUp load before the first window: otherwise the JIT compiler of a new JVM is measured
/// @param keys number of keys that are written first and drawn from later
/// @param valueBytes length of a value
/// @param only the rows to measure; see [Options#select]
public record Plan(Rounds rounds, Duration window, Duration warmUp, long keys, int valueBytes, List<String> only) {
    public Plan {
        only = List.copyOf(only);
        Options.atLeast("--window", Sample.seconds(window), 0.001);
        Options.atLeast("--warm-up", Sample.seconds(warmUp), 0);
        Options.atLeast("--keys", (double) keys, 1);
        Options.atLeast("--value-bytes", valueBytes, 0);
    }

    /// The plan as a note of the report.
    public String text() {
        return String.format(
                Locale.ROOT,
                "settings: %,d keys, uniform, values of %d bytes; windows of %.1f s, %s, after %.1f s of warm-up",
                keys,
                valueBytes,
                Sample.seconds(window),
                rounds.text(),
                Sample.seconds(warmUp));
    }
}
