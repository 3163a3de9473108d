package io.quorate.doctor.report;

import static io.quorate.doctor.analysis.Figures.count;
import static io.quorate.doctor.analysis.Figures.time;

import io.quorate.doctor.analysis.Diagnosis;
import io.quorate.doctor.analysis.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Charts as lines of block characters.
final class TerminalCharts {
    /// A cell that is filled by 0 to 8 eighths.
    private static final String EIGHTHS = " ▁▂▃▄▅▆▇█";

    private static final int HEIGHT = 4;
    private static final int BAR_CHARS_MAX = 36;

    private TerminalCharts() {}

    /// Busy cores over the time of a run.
    static List<String> usage(Diagnosis diagnosis) {
        int cores = diagnosis.run().cores();
        List<String> lines = new ArrayList<>();
        for (int row = HEIGHT - 1; row >= 0; row--) {
            var line = new StringBuilder(String.format(Locale.ROOT, "%6s │", row == HEIGHT - 1 ? cores : ""));
            for (double busy : diagnosis.usage().busyCores()) {
                // A single task among thousands of cores stays visible.
                long eighths = Math.max(busy > 0 ? 1 : 0, Math.round(8 * HEIGHT * busy / cores));
                line.append(EIGHTHS.charAt(Math.clamp(eighths - 8L * row, 0, 8)));
            }
            lines.add(line.toString().stripTrailing());
        }
        lines.add("     0 └" + "─".repeat(Usage.SLICES));
        String end = time(diagnosis.run().millis());
        lines.add("        0" + " ".repeat(Math.max(1, Usage.SLICES - 1 - end.length())) + end);
        return lines;
    }

    /// Time by cores.
    ///
    /// @param forecast the word for bars that are not measured
    static List<String> bars(List<Bar> bars, String forecast) {
        double longest = Bar.longestMillis(bars);
        List<String> lines = new ArrayList<>();
        for (Bar bar : bars) {
            int length = (int) Math.max(1, Math.round(BAR_CHARS_MAX * bar.millis() / longest));
            lines.add(String.format(
                    Locale.ROOT,
                    "%14s %s%s %9s  %-8s  %9s of core time",
                    count(bar.cores(), "core"),
                    (bar.isMeasured() ? "█" : "░").repeat(length),
                    " ".repeat(BAR_CHARS_MAX - length),
                    time(bar.millis()),
                    bar.isMeasured() ? "measured" : forecast,
                    time(bar.cores() * bar.millis())));
        }
        return lines;
    }
}
