package io.quorate.jobs.query;

import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.lit;

import io.quorate.client.QuorateClient;
import io.quorate.jobs.files.Cells;
import io.quorate.jobs.files.OutputFile;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.JobCommand;
import io.quorate.jobs.run.Run;
import io.quorate.jobs.run.TextTable;
import io.quorate.spark.store.Keys;
import io.quorate.spark.store.RowKind;
import io.quorate.spark.store.StoredKind;
import io.quorate.spark.value.Uses;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Observation;
import org.apache.spark.sql.Row;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate batch sql`.
@Command(name = "sql", description = "Runs a query of Spark SQL over tables, and over Parquet, CSV and JSON files.")
public final class SqlCommand extends JobCommand {
    private static final int SHOWN_ROWS = 100;
    /// Rows that give a table its schema if the result is only shown: a look at a large table must not read all of it.
    private static final int SHOWN_SAMPLE_ROWS = 100_000;
    /// The words of a query that may stand for all columns but some, so that no scan would notice a missing one.
    private static final Pattern ALL_BUT_SOME = Pattern.compile("(?i)\\bEXCEPT\\b|^\\s*DESC|\\|>");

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

    @Option(names = "--into", paramLabel = "TABLE", description = "Write all rows to a table.")
    private @Nullable String into;

    @Option(names = "--key-column", paramLabel = "COLUMN", description = "With --into: the column with the keys.")
    private @Nullable String keyColumn;

    @Option(
            names = "--row",
            paramLabel = "hash|json",
            description = "With --into: the kind of the rows (default: the kind that the table has, or hash).")
    private @Nullable RowKind rowKind;

    @Option(names = "--overwrite", description = "Replace the file, or all rows of the table.")
    private boolean overwrites;

    @Option(
            names = "--non-atomic",
            description =
                    "With --into and --overwrite: allow more rows than one transaction replaces. Readers then see old and new rows for a while.")
    private boolean isNonAtomic;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description =
                    "With --into: let each row expire after this time, such as 90s, 12h or 7d; none removes the TTLs.")
    private @Nullable String ttl;

    @Option(
            names = "--ttl-column",
            paramLabel = "COLUMN",
            description = "With --into: the column with each row's TTL, as seconds or as a timestamp.")
    private @Nullable String ttlColumn;

    @Mixin
    private SourceOptions inputs;

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        OutputFile file = output == null ? null : new OutputFile(output, overwrites);
        if (file != null && dropsFormulaGuard) file.dropFormulaGuard();
        boolean isKindGiven = rowKind != null;
        if (into != null) {
            try (QuorateClient client = inputs.store.connect()) { // fails before the work, not after it
                if (rowKind == null) rowKind = StoredKind.of(client, Keys.ofTable(into));
            }
        }
        try (Run run = start()) {
            var sources = new Sources(run, inputs);
            if (file == null && into == null && !ALL_BUT_SOME.matcher(query).find()) sources.sample(SHOWN_SAMPLE_ROWS);
            Dataset<Row> rows = Query.rows(query, run.spark(), sources);
            sources.refuseUnusedOptions();
            Uses.check(rows.queryExecution().analyzed());
            if (file != null) run.report(file.write(rows, run).line());
            else if (into != null) run.report(store(rows, into, Objects.requireNonNull(keyColumn), isKindGiven));
            else run.report(show(rows, run));
        }
        return 0;
    }

    private void checkOptions() {
        boolean writes = output != null || into != null;
        refuseIf(output != null && into != null, "--output and --into exclude each other");
        refuseIf((into == null) != (keyColumn == null), "--into and --key-column need each other");
        refuseIf(into == null && (ttl != null || ttlColumn != null), "--ttl and --ttl-column need --into");
        refuseIf(rowKind != null && into == null, "--row needs --into");
        refuseIf(rowKind != null && rowKind != RowKind.HASH && rowKind != RowKind.JSON, "--row must be hash or json");
        refuseIf(isNonAtomic && (into == null || !overwrites), "--non-atomic needs --into and --overwrite");
        refuseIf(ttl != null && ttlColumn != null, "--ttl and --ttl-column exclude each other");
        refuseIf(overwrites && !writes, "--overwrite needs --output or --into");
        refuseIf(dropsFormulaGuard && output == null, "--no-formula-guard needs a CSV file as output");
        refuseIf(limit != null && writes, "--limit is for the terminal: put LIMIT into the query");
        if (limit != null) checkBounds("--limit", limit, SHOWN_ROWS_MAX);
    }

    private String store(Dataset<Row> rows, String table, String key, boolean isKindGiven) throws InterruptedException {
        var observed = new Observation();
        Map<String, String> options = new HashMap<>(inputs.store.forConnector());
        if (ttl != null) options.put("ttl", ttl);
        if (ttlColumn != null) options.put("ttl-column", ttlColumn);
        if (isKindGiven) options.put("row", String.valueOf(rowKind));
        if (isNonAtomic) options.put("atomic", "false");
        rows.observe(observed, count(lit(1)).as("rows"))
                .write()
                .format("quorate")
                .options(options)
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
