package io.quorate.doctor.analysis;

import io.quorate.core.report.ScalabilityLaw;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The [ScalabilityLaw], fitted to runs of one job on different numbers of cores. Two numbers of cores
/// determine only two factors: coherency is 0 then, as in Amdahl's law.
///
/// @param runs finished runs, on at least two numbers of cores
/// @param oneCoreMillis the fitted time on one core
/// @param contention the serial share, at least 0
/// @param coherency the cost of each pair of cores, at least 0
public record Scalability(List<Diagnosis.Outline> runs, double oneCoreMillis, double contention, double coherency) {
    /// Numbers of cores that are needed to fit all three factors.
    public static final int SIZES_FOR_COHERENCY = 3;

    /// Largest error of a useful fit, as a share of a run's time.
    private static final double ERROR_MAX = 0.3;

    /// Fits each job that has finished on several numbers of cores.
    ///
    /// Runs belong to one job if their names are equal apart from digits. If no two are, all are one job,
    /// provided that they have the same number of stages.
    public static List<Scalability> of(List<Diagnosis> diagnoses) {
        List<Diagnosis.Outline> finished = diagnoses.stream()
                .map(Diagnosis::run)
                .filter(Diagnosis.Outline::isComplete)
                .toList();
        Map<String, List<Diagnosis.Outline>> jobs = new LinkedHashMap<>();
        for (Diagnosis.Outline run : finished) {
            jobs.computeIfAbsent(jobOf(run), _ -> new ArrayList<>()).add(run);
        }
        boolean isAlike =
                finished.stream().map(Diagnosis.Outline::stageCount).distinct().count() == 1;
        List<List<Diagnosis.Outline>> groups =
                jobs.size() == finished.size() && isAlike ? List.of(finished) : List.copyOf(jobs.values());
        return groups.stream().flatMap(runs -> fit(runs).stream()).toList();
    }

    private static String jobOf(Diagnosis.Outline run) {
        return run.name().replaceAll("[0-9]", "");
    }

    private static Optional<Scalability> fit(List<Diagnosis.Outline> runs) {
        long sizes = sizes(runs);
        if (sizes < 2) return Optional.empty();
        List<ScalabilityLaw.Point> points = runs.stream()
                .map(run -> new ScalabilityLaw.Point(run.cores(), 1.0 / run.millis()))
                .toList();
        return ScalabilityLaw.fit(points, (int) sizes)
                .map(law -> new Scalability(runs, 1 / law.gamma(), law.sigma(), law.kappa()));
    }

    private static long sizes(List<Diagnosis.Outline> runs) {
        return runs.stream().mapToInt(Diagnosis.Outline::cores).distinct().count();
    }

    /// The number of different numbers of cores among the runs.
    public long sizes() {
        return sizes(runs);
    }

    /// The fitted time on some cores.
    public double millisOn(long cores) {
        return oneCoreMillis / new ScalabilityLaw(1, contention, coherency).workOf(cores);
    }

    /// The number of cores with the shortest time; empty if more cores never cost time.
    public OptionalLong fastestCores() {
        if (contention >= 1) return OptionalLong.of(1);
        if (coherency == 0) return OptionalLong.empty();
        long below = Math.max(1, (long) Math.sqrt((1 - contention) / coherency));
        return OptionalLong.of(millisOn(below + 1) < millisOn(below) ? below + 1 : below);
    }

    /// The largest difference between a run and the fit, as a share of the run's time.
    public double errorMax() {
        return runs.stream().mapToDouble(run -> Math.abs(error(run))).max().orElseThrow();
    }

    /// True if the fit is too far from a run to say anything about other numbers of cores.
    public boolean isPoor() {
        return errorMax() > ERROR_MAX;
    }

    /// True if the runs differ by more than a fifth in input: their times cannot be compared.
    public boolean isMixed() {
        var input = runs.stream().mapToLong(Diagnosis.Outline::inputBytes).summaryStatistics();
        return input.getMax() > 1.2 * input.getMin();
    }

    /// True if the runs were taken as one job, although their names differ.
    public boolean hasOtherNames() {
        return runs.stream().map(Scalability::jobOf).distinct().count() > 1;
    }

    private double error(Diagnosis.Outline run) {
        return millisOn(run.cores()) / run.millis() - 1;
    }
}
