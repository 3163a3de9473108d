package io.quorate.cli;

import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.scale.ScaleBenchmark;
import io.quorate.bench.scale.ScaleOptions;
import io.quorate.bench.scale.Usage;
import io.quorate.sim.cluster.scale.LoadTrial;
import io.quorate.sim.cluster.scale.ScaleTrial;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate bench scale`.
@Command(
        name = "scale",
        description =
                "Gives each node the same load, and counts the work for a write in real and simulated clusters of several"
                        + " sizes. Predicts their capacity.")
final class ScaleCommand extends BenchmarkCommand {
    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            description = "Sizes of the real clusters, or 0 for none (default: 3,6,9).")
    private List<Integer> realCounts = List.of(3, 6, 9);

    @Option(
            names = "--simulated",
            paramLabel = "N",
            split = ",",
            description = "Sizes of the simulated clusters, or 0 for none (default: 3,9,36,100). If any is larger"
                    + " than the real ones, the largest real size is simulated too.")
    private List<Integer> simulatedCounts = List.of(3, 9, 36, 100);

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Writes a second for each real node (default: ${DEFAULT-VALUE}).")
    private int rate = 1_000;

    @Option(
            names = "--burst",
            paramLabel = "N",
            description = "Writes for each real node that are sent together (default: ${DEFAULT-VALUE}).")
    private int burst = 64;

    @Option(
            names = "--warm-up-writes",
            paramLabel = "N",
            description = "Writes for each real node before the first window (default: ${DEFAULT-VALUE}).")
    private int warmUpWrites = 250_000;

    @Option(names = "--window", paramLabel = "SECONDS", description = "Length of a window (default: ${DEFAULT-VALUE}).")
    private double windowSeconds = 5;

    @Override
    Benchmark benchmark(Runner runner) {
        var options = new ScaleOptions(realCounts, simulatedCounts, rate, burst, warmUpWrites, seconds(windowSeconds));

        return new ScaleBenchmark(runner, options, new Trials());
    }

    private static final class Trials implements ScaleBenchmark.Simulator {
        /// The most that a table can have.
        private static final int PARTITIONS = 16_384;

        @Override
        public int rate() {
            return LoadTrial.RATE;
        }

        @Override
        public Result run(int nodeCount) {
            var trial = new LoadTrial(nodeCount);
            LoadTrial.Work work = trial.writes();
            return new Result(
                    new Usage(
                            nodeCount,
                            work.cpuMicros(),
                            work.cpuMicros(),
                            "shard",
                            work.frames(),
                            work.bytes(),
                            work.syncs()),
                    LoadTrial.partitionCount(nodeCount),
                    nodeCount > 3 ? Optional.of(trial.repair()) : Optional.empty());
        }

        @Override
        public double fullest(int nodeCount) {
            return new ScaleTrial(nodeCount, PARTITIONS, System::nanoTime).fullestOnceBalanced();
        }
    }
}
