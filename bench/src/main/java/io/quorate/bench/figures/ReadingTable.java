package io.quorate.bench.figures;

import io.quorate.core.report.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The readings of a run as one table, with a line for each row and store. The first store of a row is judged,
/// and each target stands on the line of the peer that it refers to. A target whose peer was not measured is
/// left out.
final class ReadingTable {
    /// `quorate plan size` reads the columns `row`, `store` and `CPU s/M`.
    private static final List<String> HEADS = List.of(
            "row",
            "store",
            "measured",
            "p50/p99/p99.9/max us",
            "CPU s/M",
            "first store is at",
            "target",
            "generator/others");

    private static final String LEGEND = """
            Measured: median [min-max]. Ratios: [95 % interval]. `m` is ms. CPU s/M: CPU seconds of all servers for a
            million operations. generator/others: cores that the generator and everything else took in the worst window.
            """;

    private static final String NONE = "-";

    /// Share of a core above which the generator, not the server, was the bottleneck.
    private static final double GENERATOR_SHARE_MAX = 0.95;

    private record Row(List<Reading> readings, List<Aim> aims) {
        Reading first() {
            return readings.getFirst();
        }

        /// The verdicts on the line of a reading.
        List<Aim.Verdict> verdicts(Reading reading) {
            return aims.stream()
                    .filter(aim -> aim.peer().orElse(first().store()).equals(reading.store()))
                    .map(aim -> aim.judge(first(), reading))
                    .toList();
        }

        boolean isMissed() {
            return readings.stream().flatMap(its -> verdicts(its).stream()).anyMatch(Aim.Verdict::isMissed);
        }
    }

    private final Map<String, Row> rows = new LinkedHashMap<>();

    /// @param aims count only with the first reading of a row
    void add(Reading reading, List<Aim> aims) {
        rows.computeIfAbsent(reading.row(), _ -> new Row(new ArrayList<>(), aims))
                .readings
                .add(reading);
    }

    List<Reading> readings() {
        return rows.values().stream().flatMap(row -> row.readings.stream()).toList();
    }

    /// True if no target was missed and no reply was an error.
    boolean isGood() {
        return rows.values().stream().noneMatch(Row::isMissed)
                && readings().stream().allMatch(reading -> reading.errors().isEmpty());
    }

    /// The table, without the columns in which no line has a figure.
    TextTable table() {
        List<List<String>> lines = new ArrayList<>();
        for (Row row : rows.values()) for (Reading reading : row.readings) lines.add(cells(row, reading));
        List<Integer> used = IntStream.range(0, HEADS.size())
                .filter(column ->
                        lines.stream().anyMatch(line -> !line.get(column).equals(NONE)))
                .boxed()
                .toList();
        var table = new TextTable(used.stream().map(HEADS::get).toArray(String[]::new));
        for (List<String> line : lines) table.add(used.stream().map(line::get).toArray());
        return table;
    }

    private static List<String> cells(Row row, Reading reading) {
        List<Aim.Verdict> verdicts = row.verdicts(reading);
        Set<String> figures = new LinkedHashSet<>();
        // A ratio of counts, or of percentages, would say nothing.
        if (!reading.equals(row.first()) && !reading.unit().matches("|%.*"))
            figures.add(row.first().over(reading, Sample::value).times());
        verdicts.forEach(verdict -> figures.add(verdict.figure()));
        figures.remove(reading.text());
        return List.of(
                reading.row(),
                reading.store(),
                reading.text(),
                joined(
                        "/",
                        Stream.of(
                                        reading.median(
                                                sample -> sample.latency().p50Micros()),
                                        reading.median(Sample::p99Micros),
                                        reading.median(
                                                sample -> sample.latency().p999Micros()),
                                        reading.max(sample -> sample.latency().maxMicros()))
                                .map(Figures::micros)),
                Figures.threeDigits(reading.median(Sample::cpuSecondsPerMillion)),
                joined("; ", figures.stream()),
                joined("; ", verdicts.stream().map(Aim.Verdict::target)),
                joined(
                        "/",
                        Stream.of(reading.max(Sample::generatorShare), reading.max(Sample::othersCores))
                                .map(Figures::threeDigits)));
    }

    private static String joined(String separator, Stream<String> parts) {
        List<String> all = parts.toList();
        return all.stream().allMatch(NONE::equals) ? NONE : String.join(separator, all);
    }

    /// The lines below the table: its legend, warnings, errors, and the time by thread of each row that misses
    /// a target.
    String remarks() {
        var text = new StringBuilder(LEGEND);
        text.append(warning("Other processes used more than a quarter of a core, measure again", Sample::isDisturbed));
        text.append(warning("The generator was the bottleneck", its -> its.generatorShare() > GENERATOR_SHARE_MAX));
        for (Row row : rows.values()) if (row.isMissed()) text.append(threads(row.first()));
        for (Reading reading : readings()) {
            if (!reading.errors().isEmpty())
                text.append("ERRORS in " + reading.row() + ", " + reading.store() + ": " + reading.errors() + "\n");
        }
        return text.toString();
    }

    private String warning(String sentence, Predicate<Sample> applies) {
        List<String> names = readings().stream()
                .filter(reading -> reading.samples().stream().anyMatch(applies))
                .map(Reading::row)
                .distinct()
                .toList();
        return names.isEmpty() ? "" : sentence + ": " + String.join(", ", names) + ".\n";
    }

    /// The mean processor time of a store's threads, the largest first. Those with less than a hundredth are
    /// left out.
    private static String threads(Reading reading) {
        Map<String, Double> means = new TreeMap<>();
        for (Sample sample : reading.samples()) {
            sample.threads()
                    .forEach((name, time) ->
                            means.merge(name, time / reading.samples().size(), Double::sum));
        }
        double least = reading.median(Sample::cpuSecondsPerMillion) / 100;
        String list = means.entrySet().stream()
                .filter(thread -> thread.getValue() >= least)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(thread -> thread.getKey() + Figures.figure(" %.1f", thread.getValue()))
                .collect(Collectors.joining(", "));
        return list.isEmpty() ? "" : "CPU s/M by thread in " + reading.row() + ": " + list + ".\n";
    }
}
