package io.quorate.cli;

import io.quorate.bench.cluster.OverloadBenchmark;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Runner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate bench overload`.
@Command(
        name = "overload",
        description = "Loads three nodes with five times what they can serve, by clients that retry at once.")
final class OverloadCommand extends BenchmarkCommand {
    @Option(
            names = "--window",
            paramLabel = "SECONDS",
            defaultValue = "15",
            description = "Length of each overload (default: ${DEFAULT-VALUE} s).")
    private double windowSeconds;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "40",
            description = "Load before the peak is measured (default: ${DEFAULT-VALUE} s).")
    private double warmUpSeconds;

    @Override
    Benchmark benchmark(Runner runner) {
        return new OverloadBenchmark(runner, seconds(warmUpSeconds), seconds(windowSeconds));
    }
}
