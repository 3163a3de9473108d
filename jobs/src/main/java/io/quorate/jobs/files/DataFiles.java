package io.quorate.jobs.files;

import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.sql.DataFrameReader;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.util.SerializableConfiguration;

/// The input files of a run. A name is that of a file, of a folder of files, or a pattern such as `logs/*.csv`.
public final class DataFiles {
    private static final String COMPRESSED = "(\\.(gz|bz2|xz|zst|lz4))?";
    private static final Pattern CSV_NAME = Pattern.compile(".*\\.(csv|tsv)" + COMPRESSED);
    private static final Pattern JSON_NAME = Pattern.compile(".*\\.(json|jsonl|ndjson)" + COMPRESSED);
    /// The first bytes of JSON, in any encoding.
    private static final Pattern JSON_HEAD =
            Pattern.compile("[\\xef\\xbb\\xbf\\xfe\\xff\\x00\\s]*+(\\[[\\x00\\s]*+)?\\{[\\x00\\s]*+\"");

    /// Hidden files that programs keep beside their data.
    private static final Pattern BOOKKEEPING = Pattern.compile(
            "_SUCCESS|_(common_)?metadata|_(started|committed)_.*|\\.DS_Store|\\._.*|\\..*\\.crc|\\.quorate-.*");

    private static final int NOTES_MAX = 10;

    private enum Format {
        CSV,
        JSON,
        PARQUET
    }

    private final Run run;
    private final FileOptions options;
    /// The columns of the CSV and JSON files, and the paths of their members.
    private final Set<String> columns = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private final Set<String> parquetColumns = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private boolean hasReadCsv;
    private boolean hasReadText;

    public DataFiles(Run run, FileOptions options) {
        options.check();
        this.run = run;
        this.options = options;
    }

    /// The rows of CSV, JSON or Parquet files. Files of text are checked completely before this method returns.
    ///
    /// @throws Refusal if a file is missing, malformed or ambiguous; Spark may wrap it
    public Dataset<Row> table(String name) throws IOException {
        List<InputFile> files = list(name);
        Format format = format(files.get(0));
        Path path = Locations.of(name);
        Path base = system(path).exists(path) ? path : Locations.base(path);
        FolderColumns folders = FolderColumns.of(base, files, options);
        if (format == Format.PARQUET) return parquet(name, base, files, folders);
        for (InputFile file : files) {
            if (format(file) != format)
                throw file.refusal("is no " + format + ", as " + files.get(0).name() + " is");
        }
        hasReadText = true;
        hasReadCsv |= format == Format.CSV;
        Dataset<Row> table = format == Format.JSON
                ? JsonTable.read(run, name, texts(files), folders, options.choices())
                : CsvTable.read(run, files, folders, options);
        addColumns("", table.schema(), columns);
        return table;
    }

    /// The lines of text files, with a partition for each file.
    public JavaRDD<String> lines(List<String> names) throws IOException {
        List<InputFile> files = new ArrayList<>();
        for (String name : names) files.addAll(list(name));
        return texts(files)
                .flatMap(text ->
                        TextFile.counted(new BufferedReader(text.file().openTextInTask(text.encoding())).lines()));
    }

    /// Refuses options for which none of the files so far had a use.
    ///
    /// @param hasTables whether the run also reads tables, for which `--date-order` holds too
    public void refuseUnusedOptions(boolean hasTables) {
        if (options.isAboutCsv() && !hasReadCsv) {
            throw new Refusal(
                    "--separator, --quotes, --decimal, --header-line and --last-line need a CSV file as input");
        }
        if (options.encoding != null && !hasReadText) throw new Refusal("--encoding needs a text file as input");
        if (options.dateOrder != null && columns.isEmpty() && !hasTables) {
            throw new Refusal("--date-order needs a table, or a CSV or JSON file as input");
        }
        refuseUnknown(
                "text",
                options.textColumns.stream()
                        .filter(name -> !parquetColumns.contains(name))
                        .toList());
        refuseUnknown("number", options.numberColumns);
    }

    private void refuseUnknown(String kind, List<String> names) {
        for (String name : names) {
            if (columns.contains(name)) continue;
            throw new Refusal("--" + kind + " " + name
                    + ": no CSV or JSON file has this column; for a table, use --option " + kind + "-columns=" + name);
        }
    }

    private static void addColumns(String prefix, DataType type, Set<String> columns) {
        if (type instanceof ArrayType array) addColumns(prefix, array.elementType(), columns);
        if (!(type instanceof StructType struct)) return;
        for (StructField field : struct.fields()) {
            columns.add(prefix + field.name());
            addColumns(prefix + field.name() + ".", field.dataType(), columns);
        }
    }

    /// Prints the first notes on an input.
    static void note(List<String> notes, Run run) {
        notes.stream().limit(NOTES_MAX).forEach(run::note);
        if (notes.size() > NOTES_MAX) run.note("and " + (notes.size() - NOTES_MAX) + " more such notes");
    }

    private Dataset<Row> parquet(String name, Path base, List<InputFile> files, FolderColumns folders) {
        Path path = Locations.of(name);
        boolean isPattern = !base.equals(path);
        boolean isPartitioned = !folders.types().isEmpty() && files.stream().allMatch(folders::hasNoOtherFolder);
        DataFrameReader reader = run.spark()
                .read()
                .option("recursiveFileLookup", !isPartitioned)
                // Without merging, the columns that the first file lacks would be left out.
                .option("mergeSchema", true);
        if (isPattern && isPartitioned) reader = reader.option("basePath", base.toString());
        String pattern = isPattern ? path.toString() : Locations.escaped(path);
        Dataset<Row> rows = reader.parquet(pattern);
        StructType corrected = isPartitioned ? folders.corrected(rows.schema()) : rows.schema();
        if (!corrected.equals(rows.schema())) rows = reader.schema(corrected).parquet(pattern);
        StructType schema = ParquetTexts.schema(rows, options.choices(), run);
        addColumns("", schema, parquetColumns);
        if (!isPartitioned && !folders.types().isEmpty()) return parquetByFolder(files, schema, folders);
        if (!schema.equals(rows.schema())) rows = reader.schema(schema).parquet(pattern);
        if (rows.inputFiles().length < files.size()) {
            throw new Refusal(name + ": Spark would leave out some of its files: name each folder by itself");
        }
        return rows;
    }

    /// Parquet files below `day=2026-12-20/more`. Spark takes folders for columns only if all of them name one.
    private Dataset<Row> parquetByFolder(List<InputFile> files, StructType schema, FolderColumns folders) {
        FolderColumns added = folders.without(schema, run::note);
        StructField[] fields = added.appendTo(new StructType()).fields();
        Map<List<?>, List<String>> groups = new LinkedHashMap<>();
        for (InputFile file : files) {
            groups.computeIfAbsent(added.values(file), values -> new ArrayList<>())
                    .add(Locations.escaped(file.path()));
        }
        List<Dataset<Row>> parts = new ArrayList<>();
        groups.forEach((values, paths) -> {
            Dataset<Row> part = run.spark().read().schema(schema).parquet(paths.toArray(String[]::new));
            for (int i = 0; i < fields.length; i++) {
                part = part.withColumn(
                        fields[i].name(), functions.lit(values.get(i)).cast(fields[i].dataType()));
            }
            parts.add(part);
        });
        return parts.stream().reduce(Dataset::union).orElseThrow();
    }

    private JavaRDD<TextFile> texts(List<InputFile> files) {
        hasReadText = true;
        String given = options.encoding;
        List<TextFile> texts = run.context()
                .parallelize(files, files.size())
                .map(file -> TextFile.checked(file, given))
                .collect();
        return run.context().parallelize(texts, texts.size());
    }

    private static Format format(InputFile file) {
        String head = file.head(1024);
        if (head.startsWith("PAR1\u0015")) return Format.PARQUET;
        if (head.startsWith("PK\3\4") || head.startsWith("\u00d0\u00cf\u0011\u00e0")) {
            throw file.refusal("is a workbook or a zip archive: save it as CSV, or unpack it");
        }
        String name = file.path().getName().toLowerCase(Locale.ROOT);
        if (name.endsWith(".parquet")) {
            if (head.startsWith("PAR1")) return Format.PARQUET;
            throw file.refusal("is no Parquet file");
        }
        if (CSV_NAME.matcher(name).matches()) return Format.CSV;
        return JSON_NAME.matcher(name).matches() || JSON_HEAD.matcher(head).lookingAt() ? Format.JSON : Format.CSV;
    }

    private List<InputFile> list(String name) throws IOException {
        Path path = Locations.of(name);
        FileSystem system = system(path);
        FileStatus[] found =
                system.exists(path) ? new FileStatus[] {system.getFileStatus(path)} : system.globStatus(path);
        if (found == null || found.length == 0) throw new Refusal(name + ": no such file or folder");
        List<Path> paths = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (FileStatus status : found) collect(status, system, paths, notes);
        note(notes, run);
        if (paths.isEmpty()) throw new Refusal(name + ": the folder has no files with data");
        var hadoop = new SerializableConfiguration(run.context().hadoopConfiguration());
        return paths.stream()
                .map(each -> new InputFile(
                        each, each.equals(path) ? name : each.toUri().getPath(), hadoop))
                .toList();
    }

    private static void collect(FileStatus status, FileSystem system, List<Path> paths, List<String> notes)
            throws IOException {
        if (!status.isDirectory()) {
            paths.add(status.getPath());
            return;
        }
        FileStatus[] children = system.listStatus(status.getPath());
        Arrays.sort(children, Comparator.comparing(FileStatus::getPath));
        for (FileStatus child : children) {
            // Spark leaves an empty file for a partition without rows.
            if (!child.isDirectory() && child.getLen() == 0) continue;
            Path path = child.getPath();
            if (!Locations.isHidden(path)) collect(child, system, paths, notes);
            else if (!BOOKKEEPING.matcher(path.getName()).matches())
                notes.add(path.toUri().getPath() + ": skipped, because its name begins with "
                        + path.getName().charAt(0) + ": rename it, or read it by its name or by a pattern such as '"
                        + status.getPath().toUri().getPath() + "/*'");
        }
    }

    private FileSystem system(Path path) throws IOException {
        return Locations.fileSystem(path, run.context().hadoopConfiguration());
    }
}
