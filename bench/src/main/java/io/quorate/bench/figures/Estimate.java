package io.quorate.bench.figures;

import java.util.List;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/// A measured figure with its 95 % confidence interval.
///
/// @param low NaN if the figure has no interval, as is `high`
public record Estimate(double value, double low, double high) {
    /// The share of a figure by which the ends of a narrow interval may differ from it.
    public static final double TOLERANCE = 0.1;

    /// The ratio to another build that an interval has to reach to count as no loss.
    static final double NO_LOSS = 0.97;

    /// The quantile that leaves 2.5 % on each side of the interval.
    private static final double QUANTILE = 0.975;

    /// Standard errors on each side of the interval of a normal distribution.
    private static final double ERRORS = 1.96;

    /// A figure without an interval.
    static Estimate of(double value) {
        return new Estimate(value, Double.NaN, Double.NaN);
    }

    /// The geometric mean of the ratios of paired windows. The interval is that of Student's t for their logarithms.
    ///
    /// A window without a partner is left out. No pair gives NaN. One pair, or a figure of 0, gives no interval.
    ///
    /// @param own the numerator of each round
    /// @param other the denominator of each round
    public static Estimate ratio(List<Double> own, List<Double> other) {
        int pairs = Math.min(own.size(), other.size());
        if (pairs < 2) return of(pairs == 0 ? Double.NaN : own.getFirst() / other.getFirst());
        var logs = new SummaryStatistics();
        for (int i = 0; i < pairs; i++) logs.addValue(Math.log(own.get(i) / other.get(i)));
        double mean = logs.getSum() / pairs;
        double t = new TDistribution(pairs - 1).inverseCumulativeProbability(QUANTILE);
        double margin = t * logs.getStandardDeviation() / Math.sqrt(pairs);
        return new Estimate(Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin));
    }

    /// The median of some figures, at least one. The number of figures below the true median is binomial,
    /// whatever their distribution, which gives the interval.
    public static Estimate median(List<Double> figures) {
        int count = figures.size();
        double[] sorted =
                figures.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int rank = (int) Math.max(0, (count - ERRORS * Math.sqrt(count)) / 2 - 1);
        return new Estimate((sorted[(count - 1) / 2] + sorted[count / 2]) / 2, sorted[rank], sorted[count - 1 - rank]);
    }

    /// True if the figure has an interval, and that is not within [#TOLERANCE]. The upper end is the farther one.
    public boolean isWide() {
        return high > value * (1 + TOLERANCE);
    }

    /// True if the interval of this ratio reaches 0.97. Without an interval, the ratio itself has to. A window
    /// in which the other build did nothing proves nothing.
    public boolean isNoLoss() {
        return Double.isFinite(value) && (value >= NO_LOSS || high >= NO_LOSS);
    }

    /// The ratio as tables show it: `0.80x [0.75-0.85]`.
    public String times() {
        return Figures.figure("%.2fx", value) + interval();
    }

    /// The interval behind a space: ` [0.75-0.85]`, or ` [0.50-1.28, wide]`. Empty if there is none.
    public String interval() {
        if (!Double.isFinite(high)) return "";
        return " [" + Figures.threeDigits(low) + "-" + Figures.threeDigits(high) + (isWide() ? ", wide]" : "]");
    }
}
