package io.quorate.jobs.files;

import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import io.quorate.spark.value.Doubt;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.util.SerializableConfiguration;

/// The file for a result: one file of CSV or of JSON lines, or a folder of Parquet files.
///
/// The result is written beside its place, and renamed at the end. So a job that fails leaves the old file.
public final class OutputFile {
    private static final Pattern NAME = Pattern.compile(".*\\.(?:parquet|(csv|json|jsonl|ndjson)(\\.gz)?)/?");

    /// A result on disk.
    public record Written(String name, long rows, long bytes) {
        /// The result in a few words, for the report.
        public String line() {
            return Figures.count(rows, "row") + " written to " + name + " (" + Figures.bytes(bytes) + ")";
        }
    }

    private final String name;
    private final Path path;
    private final boolean mayReplace;
    private final boolean isParquet;
    private final boolean isCsv;
    private final boolean isCompressed;
    private boolean guardsFormulas = true;

    /// @param name its ending names the format
    /// @param mayReplace whether an existing result is replaced
    /// @throws Refusal if the ending is unknown, or if the file is in the way
    public OutputFile(String name, boolean mayReplace) throws IOException {
        Matcher ending = NAME.matcher(name.toLowerCase(Locale.ROOT));
        if (!ending.matches()) {
            throw new Refusal(name + ": the name must end in .csv, .json, .jsonl (each also with .gz) or .parquet");
        }
        this.name = name;
        this.mayReplace = mayReplace;
        path = Locations.of(name);
        isParquet = ending.group(1) == null;
        isCsv = "csv".equals(ending.group(1));
        isCompressed = ending.group(2) != null;
        if (!name.contains("://")) refuseObstacles(Locations.fileSystem(path, new Configuration()));
    }

    /// Writes text that begins like a formula without an apostrophe in front.
    ///
    /// @throws Refusal if the file is no CSV
    public void dropFormulaGuard() {
        if (!isCsv) throw new Refusal("--no-formula-guard needs a CSV file as output");
        guardsFormulas = false;
    }

    /// Writes the rows, in their order.
    public Written write(Dataset<Row> rows, Run run) throws IOException {
        FileSystem system = Locations.fileSystem(path, run.context().hadoopConfiguration());
        refuseObstacles(system);
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String column : rows.columns()) {
            if (names.add(column)) continue;
            String cause = name + ": two columns are named " + InputFile.quote(column);
            // CSV keeps both values, and other programs read them by position.
            if (!isCsv) throw new Refusal(cause + ": rename one with AS");
            run.note(cause + ", so batch sql cannot read the file: rename one with AS");
        }
        // The types of Parquet are final: other programs would not doubt a column.
        if (isParquet)
            Arrays.stream(rows.schema().fields()).flatMap(Doubt::in).forEach(doubt -> doubt.check(Doubt.Use.MATCH));
        Figures before = run.figures();
        var scratch = new Path(path.getParent(), ".quorate-" + UUID.randomUUID());
        try {
            var parts = new Path(scratch, "parts");
            Path result = isParquet ? parts : new Path(scratch, "result");
            if (isParquet) {
                rows.write().parquet(parts.toString());
            } else if (isCsv) {
                writeCsv(rows, system, parts, result, run);
            } else {
                JsonExport.lines(rows).write().text(parts.toString());
                join(system, parts, "", result);
            }
            long bytes = 0;
            for (FileStatus file : system.listStatus(result, each -> !Locations.isHidden(each))) bytes += file.getLen();
            replace(system, result, new Path(scratch, "old"));
            return new Written(name, run.figures().minus(before).writtenRows(), bytes);
        } finally {
            system.delete(scratch, true);
        }
    }

    private void refuseObstacles(FileSystem system) throws IOException {
        if (!system.exists(path.getParent())) throw new Refusal(name + ": its folder does not exist");
        if (!system.exists(path)) return;
        if (!mayReplace) throw new Refusal(name + ": already exists; replace it with --overwrite");
        if (!system.getFileStatus(path).isDirectory()) return;
        for (FileStatus file : system.listStatus(path, each -> !Locations.isHidden(each))) {
            if (!isParquet || file.isDirectory() || !file.getPath().getName().endsWith(".parquet")) {
                throw new Refusal(name + ": is not replaced, because it contains "
                        + file.getPath().getName());
            }
        }
    }

    private void replace(FileSystem system, Path result, Path old) throws IOException {
        refuseObstacles(system);
        boolean hasOld = system.exists(path);
        if (hasOld && !system.rename(path, old)) throw new Refusal(name + ": cannot be replaced");
        if (system.rename(result, path)) return;
        if (hasOld) system.rename(old, path);
        throw new Refusal(name + ": cannot be written");
    }

    private void join(FileSystem system, Path parts, String header, Path result) throws IOException {
        FileStatus[] files = system.listStatus(parts, each -> !Locations.isHidden(each));
        // The names are part-00000-..., and grow longer after 99999.
        Arrays.sort(
                files,
                Comparator.comparing(
                        file -> Integer.valueOf(file.getPath().getName().split("-", -1)[1])));
        try (OutputStream stored = system.create(result);
                OutputStream out = isCompressed ? new GZIPOutputStream(stored) : stored) {
            out.write(header.getBytes(StandardCharsets.UTF_8));
            for (FileStatus file : files) {
                try (InputStream in = system.open(file.getPath())) {
                    in.transferTo(out);
                }
            }
        }
    }

    private void writeCsv(Dataset<Row> rows, FileSystem system, Path parts, Path result, Run run) throws IOException {
        var csv = new CsvExport(rows.schema(), guardsFormulas, run);
        csv.lines(rows).write().text(parts.toString());
        join(system, parts, csv.plainHeader() + "\n", result);
        var hadoop = new SerializableConfiguration(run.context().hadoopConfiguration());
        Optional<String> marked = csv.markedHeader(new InputFile(result, name, hadoop), run);
        if (marked.isPresent()) join(system, parts, marked.get() + "\n", result);
    }
}
