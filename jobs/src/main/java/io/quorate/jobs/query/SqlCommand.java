package io.quorate.jobs.query;

import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.lit;

import io.quorate.jobs.files.Cells;
import io.quorate.jobs.files.OutputFile;
import io.quorate.jobs.run.Bounds;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.Run;
import io.quorate.jobs.run.SparkOptions;
import io.quorate.jobs.run.TextTable;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Observation;
import org.apache.spark.sql.Row;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `quorate batch sql`.
@Command(
        name = "sql",
        description = "Runs a query of Spark SQL over tables, and over Parquet, CSV and JSON files.",
        sortOptions = false,
        abbreviateSynopsis = true)
public final class SqlCommand implements Callable<Integer> {
    private static final int SHOWN_ROWS = 100;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "QUERY",
            description = "The query. FROM orders reads a table, FROM 'cart:*' keys, and FROM 'sales.csv' a file.")
    private String query;

    @Option(names = "--limit", paramLabel = "N", description = "Most rows to show (default: " + SHOWN_ROWS + ").")
    private @Nullable Integer limit;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write all rows to a file: .csv, .json or .jsonl (each also with .gz), or .parquet.")
    private @Nullable String output;

    @Option(
            names = "--no-formula-guard",
            description = "With CSV output: put no apostrophe before text that a spreadsheet would run, such as =1+1.")
    private boolean dropsFormulaGuard;

    @Option(names = "--into", paramLabel = "TABLE", description = "Write all rows to a table, as hashes.")
    private @Nullable String into;

    @Option(names = "--key-column", paramLabel = "COLUMN", description = "With --into: the column with the keys.")
    private @Nullable String keyColumn;

    @Option(names = "--overwrite", description = "Replace the file, or all rows of the table.")
    private boolean overwrites;

    @Mixin
    private SourceOptions inputs;

    @Mixin
    private SparkOptions spark;

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        OutputFile file = output == null ? null : new OutputFile(output, overwrites);
        if (file != null && dropsFormulaGuard) file.dropFormulaGuard();
        if (into != null) inputs.store.connect().close(); // fails before the work, not after it
        try (Run run = Run.start(spark, spec.commandLine())) {
            var sources = new Sources(run, inputs);
            Dataset<Row> rows = Query.rows(query, run.spark(), sources);
            sources.refuseUnusedOptions();
            if (file != null) run.report(file.write(rows, run).line());
            else if (into != null) run.report(store(rows, into, Objects.requireNonNull(keyColumn)));
            else run.report(show(rows, run));
        }
        return 0;
    }

    private void checkOptions() {
        boolean writes = output != null || into != null;
        refuseIf(output != null && into != null, "--output and --into exclude each other");
        refuseIf((into == null) != (keyColumn == null), "--into and --key-column need each other");
        refuseIf(overwrites && !writes, "--overwrite needs --output or --into");
        refuseIf(dropsFormulaGuard && output == null, "--no-formula-guard needs a CSV file as output");
        refuseIf(limit != null && writes, "--limit is for the terminal: put LIMIT into the query");
        if (limit != null) Bounds.check(spec, "--limit", limit, Bounds.SHOWN_ROWS_MAX);
    }

    private void refuseIf(boolean isWrong, String message) {
        if (isWrong) throw new ParameterException(spec.commandLine(), message);
    }

    private String store(Dataset<Row> rows, String table, String key) throws InterruptedException {
        var observed = new Observation();
        rows.observe(observed, count(lit(1)).as("rows"))
                .write()
                .format("quorate")
                .options(inputs.store.forConnector())
                .option("table", table)
                .option("key-column", key)
                .mode(overwrites ? "overwrite" : "append")
                .save();
        long written = (Long) observed.getAsJava().getOrDefault("rows", 0L);
        return Figures.count(written, "row") + " written to table " + table;
    }

    private String show(Dataset<Row> rows, Run run) {
        if (List.of(rows.columns()).equals(List.of("plan")) && query.strip().matches("(?is)EXPLAIN\\s.*")) {
            run.print(rows.first().getString(0).stripTrailing());
            return "the plan";
        }
        int shown = limit == null ? SHOWN_ROWS : limit;
        List<Row> first = Cells.asText(rows.limit(shown + 1)).collectAsList();
        var table = new TextTable(rows.columns());
        for (Row row : first.subList(0, Math.min(shown, first.size()))) {
            String[] cells = new String[row.size()];
            for (int i = 0; i < cells.length; i++) cells[i] = row.isNullAt(i) ? "NULL" : row.getString(i);
            table.add(cells);
        }
        run.print(table.toString());
        if (first.size() <= shown) return Figures.count(first.size(), "row");
        return "the first " + Figures.count(shown, "row") + " of more (see --limit and --output)";
    }
}
