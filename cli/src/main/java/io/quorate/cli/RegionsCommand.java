package io.quorate.cli;

import io.quorate.bench.cluster.RegionsBenchmark;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Runner;
import picocli.CommandLine.Command;

/// `quorate bench regions`.
@Command(
        name = "regions",
        description =
                "Measures five nodes in three regions, 80 ms apart: latencies, the loss of a region, and compression.")
final class RegionsCommand extends BenchmarkCommand {

    @Override
    Benchmark benchmark(Runner runner) {
        return new RegionsBenchmark(runner);
    }
}
