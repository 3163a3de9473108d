package io.quorate.tools.plan;

import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/// A figure from a sample, with its 95 % confidence interval.
record Estimate(double value, double low, double high) {
    private static final double Z = 1.96;

    /// The mean of two values or more, none of them negative.
    static Estimate mean(double[] values) {
        double mean = DoubleStream.of(values).average().orElseThrow();
        double squares = DoubleStream.of(values)
                .map(value -> (value - mean) * (value - mean))
                .sum();
        double error = Z * Math.sqrt(squares / (values.length - 1) / values.length);
        return new Estimate(mean, Math.max(0, mean - error), mean + error);
    }

    /// A probability, with Wilson's interval, which also holds for events that were never seen.
    static Estimate chance(long seenCount, int count) {
        double share = (double) seenCount / count;
        double weight = Z * Z / count;
        double middle = (share + weight / 2) / (1 + weight);
        double error = Math.sqrt(weight * (share * (1 - share) + weight / 4)) / (1 + weight);
        return new Estimate(share, seenCount == 0 ? 0 : middle - error, seenCount == count ? 1 : middle + error);
    }

    /// @param function rises or falls throughout
    Estimate map(DoubleUnaryOperator function) {
        double one = function.applyAsDouble(low);
        double other = function.applyAsDouble(high);
        return new Estimate(function.applyAsDouble(value), Math.min(one, other), Math.max(one, other));
    }
}
