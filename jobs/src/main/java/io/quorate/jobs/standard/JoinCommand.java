package io.quorate.jobs.standard;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.xxhash64;

import io.quorate.jobs.query.SourceOptions;
import io.quorate.jobs.query.Sources;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.JobCommand;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import io.quorate.jobs.run.TextTable;
import io.quorate.spark.value.Uses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate batch join`. A shuffle moves both sides; a broadcast moves only the small side, to every executor.
@Command(name = "join", description = "Joins by shuffle and by broadcast, and shows the bytes that each way moved.")
public final class JoinCommand extends JobCommand {
    @Parameters(
            paramLabel = "INPUT",
            description = "The large and the small table or file (default: generated orders and customers).")
    private List<String> names = new ArrayList<>();

    @Option(names = "--on", paramLabel = "COLUMN", description = "The column that both inputs have.")
    private @Nullable String column;

    @Option(names = "--rows", paramLabel = "N", description = "Number of generated orders (default: 1000000).")
    private @Nullable Long rows;

    @Mixin
    private SourceOptions inputs;

    @Override
    public Integer call() throws IOException {
        boolean isGenerated = names.isEmpty() && column == null;
        refuseIf(
                !isGenerated && (names.size() != 2 || column == null || rows != null),
                "give two inputs and --on, or at most --rows");
        long orders = rows == null ? Shop.ORDERS : rows;
        checkBounds("--rows", orders, Integer.MAX_VALUE);
        try (Run run = start()) {
            var sources = new Sources(run, inputs);
            Dataset<Row> large = isGenerated ? Shop.orders(run.spark(), orders) : sources.open(names.get(0));
            Dataset<Row> small = isGenerated ? Shop.customers(run.spark()) : sources.open(names.get(1));
            sources.refuseUnusedOptions();
            String key = column == null ? "customer" : column;
            Uses.check(large.join(small, key).queryExecution().analyzed());
            var shuffled = run.measure(() -> digest(large.join(small.hint("merge"), key)));
            var broadcast = run.measure(() -> digest(large.join(small.hint("broadcast"), key)));
            if (!shuffled.result().equals(broadcast.result())) throw new Refusal("the input changed while the job ran");

            var ways = new TextTable("way", "bytes shuffled", "bytes to each executor", "time");
            add(ways, "shuffle", shuffled.figures());
            add(ways, "broadcast", broadcast.figures());
            run.print(ways.toString());
            run.report(Figures.count(shuffled.result().getLong(0), "joined row") + ", the same both ways");
        }
        return 0;
    }

    private static void add(TextTable ways, String way, Figures figures) {
        ways.add(way, Figures.bytes(figures.shuffledBytes()), Figures.bytes(figures.broadcastBytes()), figures.time());
    }

    /// The number of rows, and a sum over all their values. A mere count would let Spark drop all other columns.
    private static Row digest(Dataset<Row> joined) {
        return joined.agg(count(lit(1)), sum(xxhash64(col("*")).cast("decimal(38,0)")))
                .first();
    }
}
