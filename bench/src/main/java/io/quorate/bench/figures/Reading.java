package io.quorate.bench.figures;

/// The result of one store in one row of a benchmark.
///
/// @param value operations a second, unless the row measures something else
/// @param p99Micros NaN if it was not measured, as is `cpuMicros`
/// @param cpuMicros the processor time of all the store's servers for one operation
/// @param hasErrors true if a request has failed, which makes the figures worthless
public record Reading(String row, String store, double value, double p99Micros, double cpuMicros, boolean hasErrors) {
    /// The name of Quorate among the stores.
    public static final String QUORATE = "quorate";

    /// The medians of some windows.
    public static Reading of(String row, String store, Series series) {
        return new Reading(
                row,
                store,
                series.median(Sample::perSecond),
                series.median(Sample::p99Micros),
                series.median(Sample::cpuSecondsPerMillion),
                !series.errors().isEmpty());
    }

    public static Reading of(String row, String store, double value) {
        return new Reading(row, store, value, Double.NaN, Double.NaN, false);
    }
}
