package io.quorate.cli;

import io.quorate.bench.commands.CommandsBenchmark;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate bench commands`.
@Command(
        name = "commands",
        description = {
            "Times every command that has keys, on small and large values, beside Redis and Kvrocks, and prints the worst first.",
            "All rows take up to 30 minutes, and have wide intervals. --only measures until the intervals are narrow."
        })
final class CommandsCommand extends BenchmarkCommand {
    @Option(
            names = "--only",
            paramLabel = "ROW",
            split = ",",
            description = "Only these rows: commands, beginnings with * behind them, or parts of names (default: all).")
    private List<String> only = List.of();

    @Option(
            names = "--stores",
            paramLabel = "STORE",
            split = ",",
            description = "Some of quorate (one node), cluster (three nodes with default settings), redis and kvrocks"
                    + " (default: all but cluster).")
    private List<String> stores = List.of("quorate", "redis", "kvrocks");

    @Option(
            names = "--elements",
            paramLabel = "N",
            defaultValue = "200000",
            description = "Elements of a large collection; a large string has five times as many bytes"
                    + " (default: ${DEFAULT-VALUE}).")
    private int elements;

    @Option(
            names = "--growth",
            description = "Compare commands of constant or logarithmic cost with themselves at a tenth of --elements.")
    private boolean growth;

    @Option(
            names = "--window",
            paramLabel = "SECONDS",
            description = "Length of a window (default: 0.1 s, with --only 0.5 s).")
    private @Nullable Double windowSeconds;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description =
                    "Load on Quorate before the first window, for all rows together (default: 90 s, with --only 10 s).")
    private @Nullable Double warmUpSeconds;

    @Option(
            names = "--repeats",
            paramLabel = "N",
            description = "Windows for each row and store (default: 3, with --only until the intervals are within"
                    + " 10 %% or the row has taken a minute).")
    private @Nullable Integer repeats;

    @Override
    Benchmark benchmark(Runner runner) {
        boolean isAll = only.isEmpty();
        Rounds rounds = isAll || repeats != null
                ? Rounds.exactly(Objects.requireNonNullElse(repeats, 3))
                : Rounds.within(seconds(60));
        return new CommandsBenchmark(
                runner,
                new CommandsBenchmark.Setup(
                        stores,
                        elements,
                        growth,
                        rounds,
                        seconds(Objects.requireNonNullElse(windowSeconds, isAll ? 0.1 : 0.5)),
                        seconds(Objects.requireNonNullElse(warmUpSeconds, isAll ? 90.0 : 10.0)),
                        only));
    }
}
