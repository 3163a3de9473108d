package io.quorate.jobs.bench;

import io.quorate.jobs.bench.Comparison.Source;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.TextTable;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The results of a run, and their targets.
///
/// @param scans the seconds of each measured scan
/// @param smallHeapBytes live heap during the scan of a tenth of the rows
record Report(
        long rows,
        String versions,
        Map<Source, List<Double>> scans,
        Writes writes,
        Latencies latencies,
        long smallHeapBytes,
        long heapBytes) {
    private static final double SPEED_MIN = 3;
    private static final double LATENCY_MAX = 2;
    /// Flat, for ten times the rows.
    private static final double HEAP_MAX = 1.25;

    /// Rows a second.
    record Writes(double append, double overwrite, double single) {}

    /// The p99 of a client alone and during a scan, in microseconds.
    ///
    /// @param scanRate rows a second of the scan
    record Disturbance(long idle, long scanning, double scanRate) {
        double times() {
            return (double) scanning / idle;
        }

        void addTo(TextTable table, String title) {
            table.add(title, Figures.count(idle), Figures.count(scanning), format("%.2f", times()), rate(scanRate));
        }
    }

    /// @param busy the p99 while Spark keeps the shared cores busy without the store
    /// @param shared with Spark on the cores of the node and the client
    /// @param apart with Spark on cores of its own; empty if the machine cannot give it any
    record Latencies(long busy, Disturbance shared, Optional<Disturbance> apart) {}

    boolean meetsTargets() {
        return speed() >= SPEED_MIN && latency() <= LATENCY_MAX && heap() <= HEAP_MAX;
    }

    static String time(double seconds) {
        return format("%.2f s", seconds);
    }

    @Override
    public String toString() {
        var reads = new TextTable("scan", "median", "fastest", "slowest", "rows a second");
        scans.forEach((source, seconds) -> reads.add(
                source.title,
                time(median(source)),
                time(Collections.min(seconds)),
                time(Collections.max(seconds)),
                rate(rows / median(source))));
        TextTable written = new TextTable("write", "rows a second", "times")
                .add("connector, append", rate(writes.append()), format("%.1f", writes.append() / writes.single()))
                .add(
                        "connector, overwrite of a tenth",
                        rate(writes.overwrite()),
                        format("%.1f", writes.overwrite() / writes.single()))
                .add("one HSET at a time", rate(writes.single()), "1.0");
        var client = new TextTable("p99 of a client's HGET, microseconds", "alone", "during", "times", "rows a second");
        latencies.apart().ifPresent(apart -> apart.addTo(client, "a scan, Spark on cores of its own"));
        latencies.shared().addTo(client, "a scan, Spark on the node's cores");
        long idle = latencies.shared().idle();
        client.add(
                "Spark reading Parquet on the node's cores",
                Figures.count(idle),
                Figures.count(latencies.busy()),
                format("%.2f", (double) latencies.busy() / idle),
                "");
        TextTable memory = new TextTable("scan of", "Spark's live heap")
                .add(Figures.count(rows / 10, "row"), Figures.bytes(smallHeapBytes))
                .add(Figures.count(rows, "row"), Figures.bytes(heapBytes));
        TextTable ratios = new TextTable("ratio", "times", "target", "")
                .add(
                        "speed of a scan to the faster Redis",
                        format("%.2f", speed()),
                        "at least 3",
                        verdict(speed() >= SPEED_MIN))
                .add(
                        "time of a scan to Parquet",
                        format("%.2f", median(Source.QUORATE) / median(Source.PARQUET)),
                        "",
                        "")
                .add(
                        "p99 during a scan to p99 alone" + (latencies.apart().isPresent() ? ", cores apart" : ""),
                        format("%.2f", latency()),
                        "at most 2",
                        verdict(latency() <= LATENCY_MAX))
                .add(
                        "heap for ten times the rows",
                        format("%.2f", heap()),
                        "at most 1.25",
                        verdict(heap() <= HEAP_MAX));
        return String.join(
                "\n\n",
                Figures.count(rows) + " hashes of " + Orders.SCHEMA.length() + " fields on one node; " + versions,
                reads.toString(),
                written.toString(),
                client.toString(),
                memory.toString(),
                ratios.toString(),
                "Cassandra is not measured: its connector 3.5.1 is for Spark 3.5, and there is none for Spark 4.");
    }

    private double speed() {
        return Math.min(median(Source.REDIS), median(Source.REDIS_ON_ALL_CORES)) / median(Source.QUORATE);
    }

    /// The throttle bounds what a scan costs the node, not what Spark does to cores that it shares with the node.
    private double latency() {
        return latencies.apart().orElse(latencies.shared()).times();
    }

    private double heap() {
        return (double) heapBytes / smallHeapBytes;
    }

    private double median(Source source) {
        List<Double> sorted =
                scans.getOrDefault(source, List.of()).stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private static String verdict(boolean isMet) {
        return isMet ? "met" : "MISSED";
    }

    private static String rate(double perSecond) {
        return Figures.count(Math.round(perSecond));
    }

    private static String format(String format, double number) {
        return String.format(Locale.ROOT, format, number);
    }
}
