package io.quorate.bench.scale;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The universal scalability law: N nodes do the work of `gamma N / (1 + sigma (N - 1) + kappa N (N - 1))` nodes of a
/// cluster of three.
///
/// @param gamma what is left once nodes share keys with more than two others, above 0
/// @param sigma contention, at least 0
/// @param kappa the cost of coherence between pairs of nodes, at least 0
/// @see <a href="https://arxiv.org/abs/0808.1431">Gunther 2008, A general theory of computational scalability</a>
public record Scalability(double gamma, double sigma, double kappa) {
    private static final String NUMBER = "([0-9]{1,3}\\.[0-9]{1,12})";
    private static final Pattern LINE =
            Pattern.compile("scalability law: gamma " + NUMBER + ", sigma " + NUMBER + ", kappa " + NUMBER);

    /// Least squares on the cost of a request, which is linear in the three unknowns. A term that would be negative is
    /// left out.
    ///
    /// @param works by the number of nodes, the work that they do in the unit above; at least one
    public static Scalability fit(Map<Integer, Double> works) {
        double[] best = {1, 0, 0};
        double leastError = Double.POSITIVE_INFINITY;
        for (int[] terms : new int[][] {{0}, {0, 1}, {0, 2}, {0, 1, 2}}) {
            // A curve through all points would take their noise for a trend.
            if (terms.length > Math.max(1, works.size() - 1)) continue;
            double[] factors = solve(works, terms);
            double error = errorOf(works, factors);
            if (factors[0] > 0 && factors[1] >= 0 && factors[2] >= 0 && error < leastError) {
                best = factors;
                leastError = error;
            }
        }
        return new Scalability(1 / best[0], best[1] / best[0], best[2] / best[0]);
    }

    private static double[] termsOf(int nodes) {
        return new double[] {1, nodes - 1.0, nodes * (nodes - 1.0)};
    }

    /// Solves the normal equations for some terms by Gauss-Jordan elimination; the factors of the others are 0.
    private static double[] solve(Map<Integer, Double> works, int[] terms) {
        int size = terms.length;
        double[][] rows = new double[size][size + 1];
        works.forEach((nodes, work) -> {
            double[] its = termsOf(nodes);
            for (int row = 0; row < size; row++) {
                for (int column = 0; column < size; column++) rows[row][column] += its[terms[row]] * its[terms[column]];
                rows[row][size] += its[terms[row]] * nodes / work;
            }
        });
        for (int pivot = 0; pivot < size; pivot++) {
            for (int row = 0; row < size; row++) {
                double times = row == pivot ? 0 : rows[row][pivot] / rows[pivot][pivot];
                for (int column = 0; column <= size; column++) rows[row][column] -= times * rows[pivot][column];
            }
        }
        double[] factors = new double[3];
        for (int row = 0; row < size; row++) factors[terms[row]] = rows[row][size] / rows[row][row];
        return factors;
    }

    private static double errorOf(Map<Integer, Double> works, double[] factors) {
        return works.entrySet().stream()
                .mapToDouble(each -> {
                    double[] its = termsOf(each.getKey());
                    double cost = factors[0] + factors[1] * its[1] + factors[2] * its[2];
                    return Math.pow(cost - each.getKey() / each.getValue(), 2);
                })
                .sum();
    }

    /// The work that so many nodes do, in nodes of a cluster of three.
    public double workOf(long nodes) {
        return gamma * (double) nodes / (1 + sigma * (double) (nodes - 1) + kappa * (double) (nodes * (nodes - 1)));
    }

    /// Finds the fit in the output of `quorate bench scale`.
    public static Optional<Scalability> parse(String output) {
        Matcher found = LINE.matcher(output);
        if (!found.find()) return Optional.empty();
        return Optional.of(new Scalability(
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
