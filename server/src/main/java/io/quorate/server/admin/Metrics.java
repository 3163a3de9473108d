package io.quorate.server.admin;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;

/// The metrics of one scrape, under construction.
final class Metrics {
    /// A metric with a value for each set of labels.
    interface Series {
        /// @param labels names and values in turn
        void add(Number value, String... labels);
    }

    private final List<MetricSnapshot.Builder<?>> all = new ArrayList<>();

    <B extends MetricSnapshot.Builder<B>> B declare(B metric, String name, String help) {
        all.add(metric);
        return metric.name(name).help(help);
    }

    Series gauge(String name, String help) {
        var gauge = declare(GaugeSnapshot.builder(), name, help);
        return (value, labels) ->
                gauge.dataPoint(new GaugeDataPointSnapshot(value.doubleValue(), Labels.of(labels), null));
    }

    Series counter(String name, String help) {
        var counter = declare(CounterSnapshot.builder(), name, help);
        return (value, labels) -> counter.dataPoint(CounterDataPointSnapshot.builder()
                .value(value.doubleValue())
                .labels(Labels.of(labels))
                .build());
    }

    MetricSnapshots build() {
        return new MetricSnapshots(
                all.stream().<MetricSnapshot>map(MetricSnapshot.Builder::build).toList());
    }
}
