package io.quorate.server.admin;

import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.LeaderlessFigures.Event;
import io.quorate.server.cluster.ClusterFigures;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// Metrics of the tables without leaders, as this node's copies know them.
record TableMetrics(Metrics all, ClusterFigures cluster) {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MICROS_PER_SECOND = 1e6;

    void add() {
        if (cluster.leaderlessTables().isEmpty()) return;
        gauge(
                "quorate_table_stale_reads_predicted",
                "Predicted share of reads that miss a write if they begin when it is acknowledged.",
                LeaderlessFigures::predictedShare);
        gauge(
                "quorate_table_stale_reads_measured",
                "Share of reads that miss a write if they begin when it is acknowledged, by sampled delays.",
                LeaderlessFigures::measuredShare);
        gauge(
                "quorate_table_found_after_seconds",
                "Predicted time after an acknowledgement from which on 99.9 % of the reads find the write.",
                its -> its.foundAfterMicros(LeaderlessFigures.USUAL) / MICROS_PER_SECOND);
        gauge(
                "quorate_table_differing_rows",
                "Estimated rows that a comparison of replicas has still to mend.",
                LeaderlessFigures::differingRows);
        gauge(
                "quorate_table_mend_seconds",
                "Estimated time until these rows are equal.",
                its -> its.mendNanos() / NANOS_PER_SECOND);
        gauge(
                "quorate_table_equal_age_seconds",
                "Age at which a write is on this node and on all other replicas; missing before the first comparisons.",
                its -> its.equalNanos() / NANOS_PER_SECOND,
                LeaderlessFigures::isCompared);
        hints();
        counter("quorate_table_conflicts", "Commands answered with CONFLICT.", Event.CONFLICT);
        counter("quorate_table_new_siblings", "Concurrent values that merges have kept.", Event.SIBLING);
        counter(
                "quorate_table_refused_siblings",
                "Writes refused because their keys would have too many or too large concurrent values.",
                Event.SIBLING_REFUSED);
        counter("quorate_table_discards", "Values that lost against a concurrent write.", Event.DISCARD);
    }

    private void gauge(String name, String help, ToDoubleFunction<LeaderlessFigures> figure) {
        gauge(name, help, figure, _ -> true);
    }

    private void gauge(
            String name,
            String help,
            ToDoubleFunction<LeaderlessFigures> figure,
            Predicate<LeaderlessFigures> isKnown) {
        var gauge = all.gauge(name, help);
        cluster.leaderlessTables().forEach((table, figures) -> {
            if (isKnown.test(figures)) gauge.add(figure.applyAsDouble(figures), "table", table);
        });
    }

    private void hints() {
        var gauge =
                all.gauge("quorate_table_hints", "Rows that wait here for a node; each partition keeps up to 10,000.");
        cluster.leaderlessTables()
                .forEach((table, figures) -> figures.hints()
                        .forEach((node, count) -> gauge.add(count, "table", table, "node", cluster.nameOf(node))));
    }

    private void counter(String name, String help, Event event) {
        var counter = all.counter(name, help);
        cluster.leaderlessTables().forEach((table, figures) -> counter.add(figures.total(event), "table", table));
    }
}
