package io.quorate.jobs.bench;

import io.quorate.jobs.run.Failures;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.spark.sql.SparkSession;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate bench batch`.
@Command(
        name = "quorate bench batch",
        description = {
            "Starts Quorate and Redis, writes the same hashes to both and to a Parquet file, and reads them with Spark."
                    + " Also measures a bulk write, the latency of a client during a scan, and Spark's memory.",
            "Status 1 if a target is missed."
        },
        sortOptions = false)
public final class BatchBench implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Option(names = "--rows", paramLabel = "N", description = "Number of hashes (default: ${DEFAULT-VALUE}).")
    private long rows = 5_000_000;

    @Option(
            names = "--repeats",
            paramLabel = "N",
            description = "Measured scans of each source (default: ${DEFAULT-VALUE}).")
    private int repeats = 3;

    @Option(names = "--redis", paramLabel = "PROGRAM", description = "The server of Redis (default: ${DEFAULT-VALUE}).")
    private String redis = "redis-server";

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Folder for the data, which decides which disk is measured (default: a temporary folder).")
    private Path folder = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BatchBench())
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("quorate bench batch: " + Failures.describe(failure));
                    return 1;
                })
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rows < 1000) throw new IllegalArgumentException("--rows: " + rows + " (must be at least 1000)");
        if (repeats < 1) throw new IllegalArgumentException("--repeats: " + repeats + " (must be at least 1)");
        String launcher = System.getProperty("quorate.launcher");
        if (launcher == null) throw new IllegalArgumentException("run this command with the script quorate");
        PrintWriter progress = spec.commandLine().getErr();
        try (var servers = new Servers(folder)) {
            // Redis does not sync while it is filled: only its reads are measured.
            int redisPort = servers.start(
                    "redis",
                    List.of(redis, "--bind", "127.0.0.1", "--port", "{port}", "--dir", "{data}", "--save", ""));
            int port = servers.start(
                    "quorate",
                    List.of(launcher, "start", "--port", "{port}", "--data", "{data}", "--set", "admin-port=-1"));
            try (SparkSession spark = SparkSession.builder()
                    .master("local[*]")
                    .config("spark.ui.enabled", false)
                    .config("spark.driver.bindAddress", "127.0.0.1")
                    .config("spark.driver.host", "127.0.0.1")
                    .config(
                            "spark.sql.warehouse.dir",
                            servers.folder().resolve("warehouse").toString())
                    .getOrCreate()) {
                Report report = new Comparison(spark, port, redisPort, servers.folder(), progress).run(rows, repeats);
                spec.commandLine().getOut().println(report);
                return report.meetsTargets() ? 0 : 1;
            }
        }
    }
}
