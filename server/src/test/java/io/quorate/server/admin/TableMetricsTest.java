package io.quorate.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.time.RecentCount;
import io.quorate.server.cluster.ClusterFigures;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TableMetricsTest {
    private static final NodeId THREE = new NodeId(3);

    private static String text(SortedMap<String, LeaderlessFigures> tables) throws IOException {
        var cluster = new ClusterFigures(
                List.of(), true, true, false, 1, 1, 0, 0, 0, 1, 1, Map.of(), tables, Map.of(THREE, "n3"));
        Metrics all = new Metrics();
        new TableMetrics(all, cluster).add();
        var bytes = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(bytes, all.build(), EscapingScheme.DEFAULT);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void eachTableWithoutLeadersHasItsFigures() throws IOException {
        var figures = new LeaderlessFigures();
        figures.predicted(0);
        figures.predicted(2_000_000);
        figures.measured(true);
        figures.hints(THREE, 40);
        figures.differ(7, 1_500_000_000);
        figures.equalSince(20_000_000_000L);
        var discards = new RecentCount();
        discards.add(0);
        figures.events(LeaderlessFigures.Event.DISCARD, discards, 0);
        assertThat(text(new TreeMap<>(Map.of("t", figures))).lines())
                .contains(
                        "quorate_table_stale_reads_predicted{table=\"t\"} 0.5",
                        "quorate_table_stale_reads_measured{table=\"t\"} 1.0",
                        "quorate_table_found_after_seconds{table=\"t\"} 0.002001",
                        "quorate_table_hints{node=\"n3\",table=\"t\"} 40.0",
                        "quorate_table_differing_rows{table=\"t\"} 7.0",
                        "quorate_table_mend_seconds{table=\"t\"} 1.5",
                        "quorate_table_equal_age_seconds{table=\"t\"} 20.0",
                        "quorate_table_conflicts_total{table=\"t\"} 0.0",
                        "quorate_table_new_siblings_total{table=\"t\"} 0.0",
                        "quorate_table_refused_siblings_total{table=\"t\"} 0.0",
                        "quorate_table_discards_total{table=\"t\"} 1.0");
    }

    @Test
    void theAgeOfEqualReplicasIsMissingUntilItIsKnown() throws IOException {
        var figures = new LeaderlessFigures();
        figures.isNotCompared();
        assertThat(text(new TreeMap<>(Map.of("t", figures)))).doesNotContain("quorate_table_equal_age_seconds{");
        assertThat(text(new TreeMap<>())).isEmpty();
    }
}
