package io.quorate.cli;

import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.large.LargeBenchmark;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate bench large`.
@Command(
        name = "large",
        description =
                "Measures a node with more data than memory under reads and writes, in turns with Kvrocks. Takes an hour.")
final class LargeCommand extends BenchmarkCommand {

    @Option(names = "--keys", paramLabel = "N", description = "Number of keys (default: ${DEFAULT-VALUE}).")
    private long keyCount = 50_000_000;

    @Option(names = "--megabytes", paramLabel = "N", description = "Memory of a server (default: ${DEFAULT-VALUE}).")
    private int megabytes = 2_000;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Length of a server's load (default: ${DEFAULT-VALUE}).")
    private double minutes = 20;

    @Override
    Benchmark benchmark(Runner runner) {
        return new LargeBenchmark(runner, keyCount, megabytes, minutes);
    }
}
