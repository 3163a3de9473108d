package io.quorate.jobs.standard;

import io.quorate.jobs.files.DataFiles;
import io.quorate.jobs.files.FileOptions;
import io.quorate.jobs.files.OutputFile;
import io.quorate.jobs.query.SourceOptions;
import io.quorate.jobs.query.Sources;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.JobCommand;
import io.quorate.jobs.run.Run;
import io.quorate.jobs.run.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate batch export`. Parquet stores each column by itself, so a query reads only the columns that it names.
@Command(
        name = "export",
        description = "Exports to Parquet, and shows the bytes that a query of a few columns reads there.")
public final class ExportCommand extends JobCommand {
    @Parameters(paramLabel = "INPUT", arity = "0..1", description = "A table or a file (default: generated orders).")
    private @Nullable String name;

    @Option(
            names = "--output",
            paramLabel = "FOLDER",
            description = "The folder to write, ending in .parquet; generated orders need none.")
    private @Nullable String output;

    @Option(names = "--overwrite", description = "Replace an earlier export.")
    private boolean overwrites;

    @Option(
            names = "--columns",
            paramLabel = "COLUMN",
            split = ",",
            description = "The columns of the query that is measured (default: the first).")
    private List<String> columns = new ArrayList<>();

    @Option(names = "--rows", paramLabel = "N", description = "Number of generated orders (default: 1000000).")
    private @Nullable Long rows;

    @Mixin
    private SourceOptions inputs;

    @Override
    public Integer call() throws IOException {
        refuseIf(name != null && rows != null, "--rows is for generated orders, not for " + name);
        refuseIf(output == null && (name != null || overwrites), "name the folder to write with --output");
        refuseIf(output != null && !output.matches(".*\\.parquet/?"), "--output: the name must end in .parquet");
        if (rows != null) checkBounds("--rows", rows, Integer.MAX_VALUE);
        if (output != null) {
            export(output, true);
            return 0;
        }
        refuseIf(!isLocal(), "a cluster needs --output, with a folder that all its executors reach");
        Path scratch = Files.createTempDirectory("quorate-export");
        try {
            export(scratch.resolve("orders.parquet").toString(), false);
        } finally {
            PathUtils.deleteDirectory(scratch);
        }
        return 0;
    }

    private void export(String folder, boolean isKept) throws IOException {
        var file = new OutputFile(folder, overwrites);
        try (Run run = start()) {
            var sources = new Sources(run, inputs);
            Dataset<Row> input =
                    name == null ? Shop.orders(run.spark(), rows == null ? Shop.ORDERS : rows) : sources.open(name);
            sources.refuseUnusedOptions();
            List<String> few = columns.isEmpty() ? List.of(input.columns()[0]) : columns;
            select(input, few); // fails before the export, if a column is unknown
            OutputFile.Written written = file.write(input, run);

            Dataset<Row> exported = new DataFiles(run, new FileOptions()).table(folder);
            var queries = new TextTable("query", "bytes read", "time");
            add(queries, "SELECT *", scan(exported, run));
            add(queries, "SELECT " + String.join(", ", few), scan(select(exported, few), run));
            run.print(queries.toString());
            run.report(
                    isKept
                            ? written.line()
                            : Figures.count(written.rows(), "row") + " in " + Figures.bytes(written.bytes())
                                    + " (keep them with --output)");
        }
    }

    private static Dataset<Row> select(Dataset<Row> rows, List<String> names) {
        return rows.select(names.stream()
                .map(each -> functions.col("`" + each.replace("`", "``") + "`"))
                .toArray(Column[]::new));
    }

    /// Reads all values, and drops them.
    private static Figures scan(Dataset<Row> rows, Run run) {
        Figures before = run.figures();
        rows.write().format("noop").mode("overwrite").save();
        return run.figures().minus(before);
    }

    private static void add(TextTable queries, String query, Figures figures) {
        queries.add(query, Figures.bytes(figures.readBytes()), figures.time());
    }
}
