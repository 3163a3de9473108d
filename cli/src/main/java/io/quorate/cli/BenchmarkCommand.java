package io.quorate.cli;

import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.cli.terminal.BaseCommand;
import io.quorate.server.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A subcommand of `quorate bench` whose benchmark a [Runner] runs.
@Command(footer = "Status 1 if a target is missed, or a reply is wrong.")
abstract class BenchmarkCommand extends BaseCommand {
    @Option(names = "--markdown", description = "Print the report as a Markdown table.")
    private boolean markdown;

    @Mixin
    private FolderOption folder;

    /// @throws IllegalArgumentException if an option has an invalid value
    abstract Benchmark benchmark(Runner runner);

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException, InterruptedException, StartException {
        var runner = new Runner(BenchCommand.launcher(), folder(), markdown, System.out, System.err);
        return runner.run(benchmark(runner)) ? 0 : 1;
    }

    Path folder() throws IOException {
        return folder.create();
    }

    static Duration seconds(double seconds) {
        return Duration.ofNanos(Math.round(seconds * 1e9));
    }

    /// The options that decide how long a benchmark measures each row.
    static class WindowOptions {
        private static final int LIMIT_SECONDS = 60;

        @Option(
                names = "--time-limit",
                paramLabel = "SECONDS",
                description =
                        "Time after which a row ends, although the 95 %% interval of a ratio is not yet within 10 %%"
                                + " (default: " + LIMIT_SECONDS + " s).")
        private @Nullable Double limitSeconds;

        @Option(
                names = "--repeats",
                paramLabel = "N",
                description = "Measure exactly N windows for each row and side, whatever the intervals are.")
        private @Nullable Integer repeats;

        @Option(
                names = "--window",
                paramLabel = "SECONDS",
                description = "Length of a window (default: ${DEFAULT-VALUE} s).")
        double windowSeconds;

        @Option(
                names = "--warm-up",
                paramLabel = "SECONDS",
                description = "Load on each store before its first window (default: ${DEFAULT-VALUE} s).")
        double warmUpSeconds;

        /// The arguments are the defaults.
        WindowOptions(double windowSeconds, double warmUpSeconds) {
            this.windowSeconds = windowSeconds;
            this.warmUpSeconds = warmUpSeconds;
        }

        Rounds rounds() {
            if (repeats == null) return Rounds.within(seconds(limitSeconds == null ? LIMIT_SECONDS : limitSeconds));
            if (limitSeconds != null) throw new IllegalArgumentException("give either --repeats or --time-limit");
            return Rounds.exactly(repeats);
        }
    }

    /// The options of a [Plan].
    static final class PlanOptions extends WindowOptions {
        @Option(
                names = "--keys",
                paramLabel = "N",
                description = "Number of keys that are loaded and used (default: ${DEFAULT-VALUE}).")
        private long keys;

        @Option(
                names = "--value-bytes",
                paramLabel = "N",
                description = "Length of a value (default: ${DEFAULT-VALUE}).")
        private int valueBytes = 100;

        @Option(
                names = "--only",
                paramLabel = "ROW",
                split = ",",
                description =
                        "Only these rows: whole names, beginnings with * behind them, or parts of names (default: all).")
        private List<String> only = List.of();

        PlanOptions() {
            this(1, 20, 100_000);
        }

        PlanOptions(double windowSeconds, double warmUpSeconds, long keys) {
            super(windowSeconds, warmUpSeconds);
            this.keys = keys;
        }

        Plan plan() {
            return new Plan(rounds(), seconds(windowSeconds), seconds(warmUpSeconds), keys, valueBytes, only);
        }
    }
}
