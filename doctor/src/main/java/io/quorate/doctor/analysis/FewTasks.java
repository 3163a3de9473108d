package io.quorate.doctor.analysis;

import static io.quorate.doctor.analysis.Figures.bytes;
import static io.quorate.doctor.analysis.Figures.count;
import static io.quorate.doctor.analysis.Figures.time;

import io.quorate.doctor.analysis.Finding.Kind;
import io.quorate.doctor.eventlog.Stage;
import io.quorate.doctor.eventlog.Task;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the reason why a stage has too few tasks for half of the cores, while no other stage uses them.
final class FewTasks {
    /// Least input of a single task that is worth splitting.
    private static final long INPUT_BYTES_MIN = 1_000_000;
    /// Input of a task that Spark would have split if it could: its default for a part is 128 MiB.
    private static final long UNSPLIT_BYTES_MIN = 200_000_000;

    /// The ending of a file whose compression must be read from the start. Parquet and ORC files have it in front of
    /// their own ending.
    private static final Pattern UNSPLITTABLE =
            Pattern.compile("\\.(gz|gzip|zip|zst|zstd|snappy|lz4|deflate|xz)(?=[\\],\\s]|$)");
    /// Calls that run one partition first, and more only if that had too few rows.
    private static final Pattern PROBE = Pattern.compile("(show|showString|take|head|first|isEmpty) at ");

    private FewTasks() {}

    /// @param lostMillisMin least time that is worth a finding
    static Optional<Finding> of(Stage stage, int cores, IdleCores idle, long lostMillisMin) {
        Task longest = stage.longest();
        long millis = longest.millis();
        if (stage.width() > cores / 2) return Optional.empty();
        // Stages side by side seldom end together, so a short rest is no finding.
        if (idle.halfMillis(longest) < Math.max(lostMillisMin, millis / 2)) return Optional.empty();
        String evidence = "In " + stage.label() + ", " + count(stage.width(), "task") + " did all the work on "
                + count(cores, "core") + ", for " + time(millis) + ".";
        if (PROBE.matcher(stage.name()).lookingAt()) {
            return few(millis, evidence, "show() and take() try few partitions first. Leave them out of a large job.");
        }
        // repartition() of an RDD coalesces too, but behind a shuffle.
        if (stage.has("Coalesce") && !stage.has("\"repartition\"")) {
            return few(
                    millis,
                    evidence + " The stage has coalesce().",
                    "coalesce() puts all work since the last shuffle into its few tasks. Use repartition(), or write"
                            + " more files.");
        }
        if (stage.has("JDBCRDD")) {
            return Optional.of(new Finding(
                    Kind.UNSPLIT_INPUT,
                    millis,
                    evidence + " Each task reads through one JDBC connection.",
                    "Set partitionColumn, lowerBound and upperBound, and raise numPartitions."));
        }
        if (isUnsplit(stage, longest.input().bytes())) {
            long read = stage.sum(task -> task.input().bytes());
            return Optional.of(unsplit(stage, millis, evidence + " The input has " + bytes(read) + "."));
        }
        long rows = stage.sum(task -> task.shuffled().rows());
        if (rows == 0) return few(millis, evidence, "Call repartition() in front of the costly step.");
        return few(
                millis,
                evidence + " The shuffle has " + count(rows, "row") + ".",
                "Look for repartition() with a small number, a window without partitionBy, or a large limit. Check"
                        + " spark.sql.shuffle.partitions and spark.sql.adaptive.coalescePartitions.minPartitionSize.");
    }

    private static boolean isUnsplit(Stage stage, long taskBytes) {
        if (taskBytes < INPUT_BYTES_MIN || stage.has("InMemoryTableScan")) return false;
        return stage.width() == 1
                || taskBytes >= UNSPLIT_BYTES_MIN
                || compression(stage).isPresent();
    }

    private static Optional<Finding> few(long millis, String evidence, String advice) {
        return Optional.of(new Finding(Kind.FEW_TASKS, millis, evidence, advice));
    }

    static Finding unsplit(Stage stage, long millis, String evidence) {
        String advice = "Store the data as Parquet or in many files, or call repartition() right after reading.";
        return compression(stage)
                .map(ending -> new Finding(
                        Kind.UNSPLIT_INPUT, millis, evidence + " A ." + ending + " file cannot be split.", advice))
                .orElseGet(() -> new Finding(
                        Kind.UNSPLIT_INPUT,
                        millis,
                        evidence,
                        "Spark cannot split a file with gzip, a file read with multiLine, or a row group of Parquet. "
                                + advice));
    }

    /// The ending of an input that cannot be split. The log may name only a folder, or many inputs of a query.
    static Optional<String> compression(Stage stage) {
        Stream<String> files = stage.has("FileScanRDD") ? stage.files().stream() : Stream.empty();
        return Stream.concat(stage.operations().stream(), files)
                .map(UNSPLITTABLE::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst();
    }
}
