package io.quorate.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The page of metrics is made from the sources, because no one node shows them all.
class MetricsManualTest {
    private static final Path SOURCES = Path.of("src/main/java/io/quorate/server/admin");
    private static final Path COMMITTED = Path.of("../docs/reference/metrics.md");
    private static final Path GENERATED = Path.of("target/metrics.md");

    /// A call of [Metrics] or of a helper, with the name and the help of a metric.
    private static final Pattern METRIC =
            Pattern.compile("(\\w+)\\(\\s*(?:\\w+\\.builder\\(\\),\\s*)?\"(quorate_\\w+)\",\\s*\"([^\"]+)\"");

    private static final Pattern TYPE = Pattern.compile("(?<=all\\.)(gauge|counter)|(Histogram|Info)(?=Snapshot)");

    private static final String HEAD = """
            # Metrics

            Each node serves its metrics for Prometheus at `/metrics` of its admin port. They describe that node, so scrape all
            nodes. Those about a cluster, TLS, leaderless tables or change feeds appear only where these exist.
            [Monitoring](../operate/monitoring.md) has a dashboard and alerts. Labels such as `table` and `node` say what a
            value is about. This page is generated from the code.

            | metric | type | meaning |
            | --- | --- | --- |
            """;

    private static String page() throws IOException {
        SortedSet<String> rows = new TreeSet<>();
        for (String file : List.of("Exposition.java", "TableMetrics.java")) {
            String source = Files.readString(SOURCES.resolve(file));
            List<MatchResult> metrics = METRIC.matcher(source).results().toList();
            assertThat(metrics).as(file).hasSize(source.split("\"quorate_", -1).length - 1);
            for (MatchResult metric : metrics) rows.add(row(metric, source));
        }
        return HEAD + String.join("", rows);
    }

    private static String row(MatchResult metric, String source) {
        int helper = source.indexOf("void " + metric.group(1) + "(");
        while (helper >= 0
                && !source.substring(source.indexOf('(', helper) + 1)
                        .stripLeading()
                        .startsWith("String name"))
            helper = source.indexOf("void " + metric.group(1) + "(", helper + 1);
        int at = helper < 0 ? metric.start() : helper;
        String type = TYPE.matcher(source.substring(at))
                .results()
                .findFirst()
                .orElseThrow()
                .group()
                .toLowerCase(Locale.ROOT);
        String suffix = type.equals("counter") ? "_total" : type.equals("info") ? "_info" : "";
        return "| `" + metric.group(2) + suffix + "` | " + type + " | " + metric.group(3) + " |\n";
    }

    @Test
    void theCommittedPageIsWhatTheSourcesSay() throws IOException {
        Files.writeString(GENERATED, page());
        assertThat(Files.readString(COMMITTED))
                .as("if the sources are right: cp server/target/metrics.md docs/reference/metrics.md")
                .isEqualTo(page());
    }
}
