package io.quorate.doctor.analysis;

import io.quorate.doctor.eventlog.Stage;
import io.quorate.doctor.eventlog.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// The shortest time that a run could take on other numbers of cores, if its tasks stayed as they are.
///
/// Stages that overlapped in time form a phase. A phase takes at least its work divided by the cores, and at least its
/// longest chain of tasks. A stage that began after the end of another is taken to have waited for it. The time of the
/// driver stays the same.
public final class Forecast {
    /// Least share of the time that twice the cores must save to be of use.
    public static final double USEFUL_GAIN_MIN = 0.1;

    private record Span(long startMillis, long endMillis, long workMillis, long longestMillis, boolean isSingle) {}

    private record Phase(long workMillis, long chainMillis) {}

    private final long driverMillis;
    private final long singleMillis;
    private final List<Phase> phases = new ArrayList<>();

    /// @param driverMillis time in which no task ran
    Forecast(List<Stage> stages, int cores, long driverMillis) {
        this.driverMillis = driverMillis;
        List<Span> spans = stages.stream()
                .map(stage -> new Span(
                        stage.startMillis(),
                        stage.endMillis(),
                        stage.sum(Task::millis),
                        stage.longest().millis(),
                        stage.width() == 1))
                .sorted(Comparator.comparingLong(Span::startMillis))
                .toList();
        singleMillis = chain(spans, span -> span.isSingle() ? span.longestMillis() : 0);
        for (int from = 0, to; from < spans.size(); from = to) {
            long end = spans.get(from).endMillis();
            for (to = from + 1; to < spans.size() && spans.get(to).startMillis() < end; to++) {
                end = Math.max(end, spans.get(to).endMillis());
            }
            List<Span> phase = spans.subList(from, to);
            // Tasks on one core overlap a little in the log, but cannot have worked more than the cores could.
            long possible = cores * (end - spans.get(from).startMillis());
            long work = Math.min(
                    possible, phase.stream().mapToLong(Span::workMillis).sum());
            phases.add(new Phase(work, chain(phase, Span::longestMillis)));
        }
    }

    /// The largest sum of a figure over stages that ran one after the other.
    private static long chain(List<Span> spans, ToLongFunction<Span> figure) {
        List<Span> byEnd = new ArrayList<>(spans);
        byEnd.sort(Comparator.comparingLong(Span::endMillis));
        TreeMap<Long, Long> bestUntil = new TreeMap<>();
        long best = 0;
        for (Span span : byEnd) {
            Map.Entry<Long, Long> before = bestUntil.floorEntry(span.startMillis());
            best = Math.max(best, (before == null ? 0 : before.getValue()) + figure.applyAsLong(span));
            bestUntil.put(span.endMillis(), best);
        }
        return best;
    }

    /// Time in which no task ran.
    public long driverMillis() {
        return driverMillis;
    }

    /// Time of the stages with one task; of those that ran side by side, the longest.
    public long singleMillis() {
        return singleMillis;
    }

    /// The time of all tasks together.
    public long workMillis() {
        return phases.stream().mapToLong(Phase::workMillis).sum();
    }

    /// The share of the time on one core that more cores cannot shorten: that of the driver and of single tasks.
    public double serialShare() {
        return (driverMillis + singleMillis) / millisOn(1);
    }

    /// The shortest time on some cores; at least 1.
    public double millisOn(long cores) {
        double millis = driverMillis;
        for (Phase phase : phases)
            millis += Math.max((double) phase.chainMillis(), (double) phase.workMillis() / cores);
        return Math.max(1, millis);
    }

    /// The shortest time on any number of cores.
    public double floorMillis() {
        return millisOn(Long.MAX_VALUE);
    }

    /// The number of cores from which on twice as many save less than [#USEFUL_GAIN_MIN].
    ///
    /// @param cores the least answer; the others are it times 2, 4, 8 and so on
    public long usefulCores(long cores) {
        long useful = cores;
        while (millisOn(2 * useful) <= (1 - USEFUL_GAIN_MIN) * millisOn(useful)) useful *= 2;
        return useful;
    }
}
