package io.quorate.doctor.analysis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The Universal Scalability Law, fitted to runs of one job on different numbers of cores.
///
/// ```
/// time(n) = time(1) * (1 + contention * (n - 1) + coherency * n * (n - 1)) / n
/// ```
///
/// That is a sum of three known functions of n with factors that are not negative. They are fitted by least squares of
/// the relative errors. Two numbers of cores determine only two factors: coherency is 0 then, as in Amdahl's law.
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
    /// Differences below this are errors of rounding.
    private static final double NOISE = 1e-9;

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
        Optional<Scalability> best = Optional.empty();
        for (int[] terms : new int[][] {{0}, {0, 1}, {0, 2}, {0, 1, 2}}) {
            if (terms[terms.length - 1] == 2 && sizes < SIZES_FOR_COHERENCY) continue;
            double[] factors = leastSquares(runs, terms);
            if (!(factors[0] > 0 && factors[1] >= 0 && factors[2] >= 0)) continue;
            var fit = new Scalability(runs, factors[0], factors[1] / factors[0], factors[2] / factors[0]);
            if (best.isEmpty() || fit.squares() < best.get().squares() - NOISE) best = Optional.of(fit);
        }
        return best;
    }

    /// The factors of the three functions, of which only the given ones are used.
    private static double[] leastSquares(List<Diagnosis.Outline> runs, int[] terms) {
        int count = terms.length;
        var equations = new double[count][count + 1];
        for (Diagnosis.Outline run : runs) {
            double n = run.cores();
            double[] values = {1 / n / run.millis(), (n - 1) / n / run.millis(), (n - 1) / run.millis()};
            for (int i = 0; i < count; i++) {
                for (int k = 0; k < count; k++) equations[i][k] += values[terms[i]] * values[terms[k]];
                equations[i][count] += values[terms[i]];
            }
        }
        // Gauss and Jordan. The matrix is positive definite, so no rows need to be exchanged.
        for (int i = 0; i < count; i++) {
            for (int row = 0; row < count; row++) {
                if (row == i) continue;
                double factor = equations[row][i] / equations[i][i];
                for (int k = i; k <= count; k++) equations[row][k] -= factor * equations[i][k];
            }
        }
        var factors = new double[3];
        for (int i = 0; i < count; i++) factors[terms[i]] = equations[i][count] / equations[i][i];
        return factors;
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
        return oneCoreMillis * (1 + contention * (cores - 1) + coherency * cores * (cores - 1)) / cores;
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

    private double squares() {
        return runs.stream().mapToDouble(run -> error(run) * error(run)).sum();
    }

    private double error(Diagnosis.Outline run) {
        return millisOn(run.cores()) / run.millis() - 1;
    }
}
