package io.quorate.bench.figures;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/// The result of one store in one row of a benchmark.
///
/// @param unit of the values of the samples; empty for a count
/// @param samples one for each round, at least one
public record Reading(String row, String store, String unit, List<Sample> samples) {
    /// The name of Quorate among the stores.
    public static final String QUORATE = "quorate";

    /// The unit of a load: operations per second.
    public static final String RATE = "/s";

    /// The unit of the throughput that a feature costs. Its many samples are shown by their median with its interval.
    public static final String LOSS = "% lost";

    /// A reading with only the value of each round.
    public static Reading of(String row, String store, String unit, List<Double> values) {
        return new Reading(row, store, unit, values.stream().map(Sample::of).toList());
    }

    /// The median of the values.
    public double value() {
        return median(Sample::value);
    }

    public double median(ToDoubleFunction<Sample> figure) {
        return Figures.median(all(figure));
    }

    /// A figure of each sample.
    public List<Double> all(ToDoubleFunction<Sample> figure) {
        return samples.stream().map(figure::applyAsDouble).toList();
    }

    double max(ToDoubleFunction<Sample> figure) {
        return Collections.max(all(figure));
    }

    /// The ratio of a figure to that of another store, which was measured in the same rounds.
    public Estimate over(Reading other, ToDoubleFunction<Sample> figure) {
        return Estimate.ratio(all(figure), other.all(figure));
    }

    /// The errors of all samples. Any error makes the figures worthless.
    public SortedMap<String, Long> errors() {
        SortedMap<String, Long> all = new TreeMap<>();
        for (Sample sample : samples) sample.errors().forEach((text, count) -> all.merge(text, count, Long::sum));
        return all;
    }

    /// The values as `median [min-max]`, or the only one.
    String text() {
        if (unit.equals(LOSS)) {
            Estimate loss = Estimate.median(all(Sample::value));
            return Figures.amount(loss.value(), unit) + Figures.range(loss.low(), loss.high(), unit);
        }
        String median = Figures.amount(value(), unit);
        if (samples.size() == 1) return median;
        return median + Figures.range(Collections.min(all(Sample::value)), max(Sample::value), unit);
    }
}
