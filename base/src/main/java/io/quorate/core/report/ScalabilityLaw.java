package io.quorate.core.report;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The universal scalability law: n workers, such as nodes or cores, do `gamma n / (1 + sigma (n - 1) + kappa n
/// (n - 1))` units of work. With a `kappa` of 0 it is Amdahl's law.
///
/// @param gamma the work of one worker, above 0
/// @param sigma contention: the serial share, at least 0
/// @param kappa the cost of coherence between pairs of workers, at least 0
/// @see <a href="https://arxiv.org/abs/0808.1431">Gunther 2008, A general theory of computational scalability</a>
public record ScalabilityLaw(double gamma, double sigma, double kappa) {
    /// Differences below this are errors of rounding.
    private static final double NOISE = 1e-9;

    private static final String NUMBER = "([0-9]{1,3}\\.[0-9]{1,12})";
    private static final Pattern LINE =
            Pattern.compile("scalability law: gamma " + NUMBER + ", sigma " + NUMBER + ", kappa " + NUMBER);

    /// The measured work of a number of workers.
    public record Point(int workers, double work) {}

    /// Amdahl's law through one measurement. Noise gives neither a loss nor more than a linear gain.
    ///
    /// @param gain the work of so many workers, as a multiple of the work of one
    public static ScalabilityLaw amdahl(int workers, double gain) {
        return new ScalabilityLaw(1, Math.clamp((workers / gain - 1) / (workers - 1), 0, 1), 0);
    }

    /// Fits the law by least squares of the relative errors. The time of a unit of work is linear in the three
    /// unknowns. A term that would be negative is left out.
    ///
    /// @param factors how many of `gamma`, `sigma` and `kappa` the points can determine; the others are 0
    /// @return empty if no law fits, as without points
    public static Optional<ScalabilityLaw> fit(List<Point> points, int factors) {
        Optional<ScalabilityLaw> best = Optional.empty();
        for (int[] terms : new int[][] {{0}, {0, 1}, {0, 2}, {0, 1, 2}}) {
            if (terms[terms.length - 1] >= factors) continue;
            double[] solved = leastSquares(points, terms);
            if (!(solved[0] > 0 && solved[1] >= 0 && solved[2] >= 0)) continue;
            var law = new ScalabilityLaw(1 / solved[0], solved[1] / solved[0], solved[2] / solved[0]);
            if (best.isEmpty() || law.squares(points) < best.get().squares(points) - NOISE) best = Optional.of(law);
        }
        return best;
    }

    /// The factors of the three terms, of which only the given ones are used.
    private static double[] leastSquares(List<Point> points, int[] terms) {
        int count = terms.length;
        var equations = new double[count][count + 1];
        for (Point point : points) {
            double n = point.workers;
            double[] values = {point.work / n, point.work * (n - 1) / n, point.work * (n - 1)};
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

    private double squares(List<Point> points) {
        return points.stream()
                .mapToDouble(point -> point.work / workOf(point.workers) - 1)
                .map(error -> error * error)
                .sum();
    }

    /// The work that so many workers do.
    public double workOf(long workers) {
        double n = (double) workers;
        return gamma * n / (1 + sigma * (n - 1) + kappa * n * (n - 1));
    }

    /// Finds the text of [#toString] in the output of a command.
    public static Optional<ScalabilityLaw> parse(String output) {
        Matcher found = LINE.matcher(output);
        if (!found.find()) return Optional.empty();
        return Optional.of(new ScalabilityLaw(
                        Double.parseDouble(found.group(1)),
                        Double.parseDouble(found.group(2)),
                        Double.parseDouble(found.group(3))))
                .filter(fit -> fit.gamma() > 0);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "scalability law: gamma %.3f, sigma %.5f, kappa %.7f", gamma, sigma, kappa);
    }
}
