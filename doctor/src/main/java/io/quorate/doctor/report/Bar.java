package io.quorate.doctor.report;

import io.quorate.doctor.analysis.Diagnosis;
import io.quorate.doctor.analysis.Scalability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A bar in a chart of time by cores.
///
/// @param isMeasured false for a forecast
record Bar(long cores, double millis, boolean isMeasured) {
    /// The run, then twice its cores and so on, until more are of no use.
    static List<Bar> of(Diagnosis diagnosis) {
        int cores = diagnosis.run().cores();
        List<Bar> bars = new ArrayList<>(List.of(new Bar(cores, diagnosis.run().millis(), true)));
        long last = Math.max(4L * cores, 2 * diagnosis.forecast().usefulCores(cores));
        for (long more = 2L * cores; more <= last; more *= 2) {
            bars.add(new Bar(more, diagnosis.forecast().millisOn(more), false));
        }
        return bars;
    }

    /// The runs, then the fitted times on 2, 4 and 8 times the most cores, if the fit allows a forecast.
    static List<Bar> of(Scalability fit) {
        List<Bar> bars = new ArrayList<>();
        for (Diagnosis.Outline run : fit.runs()) bars.add(new Bar(run.cores(), run.millis(), true));
        bars.sort(Comparator.comparingLong(Bar::cores));
        if (fit.isPoor() || fit.isMixed()) return bars;
        long most = bars.getLast().cores();
        for (long more = 2 * most; more <= 8 * most; more *= 2) bars.add(new Bar(more, fit.millisOn(more), false));
        return bars;
    }

    static double longestMillis(List<Bar> bars) {
        return bars.stream().mapToDouble(Bar::millis).max().orElseThrow();
    }
}
