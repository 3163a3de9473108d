package io.quorate.cli;

import io.quorate.bench.cluster.ElasticBenchmark;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Runner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `quorate bench elastic`.
@Command(
        name = "elastic",
        description = {
            "Measures range tables, salt and buckets on three nodes, and what clients notice of splits, merges, TABLE ALTER and nodes that come and go.",
            "Half of the keys are in a range table. The rows are tables, splits, merges, alter and nodes."
        })
final class ElasticCommand extends BenchmarkCommand {
    @Mixin
    private final PlanOptions options = new PlanOptions(2, 10, 10_000_000);

    @Option(
            names = "--change",
            paramLabel = "SECONDS",
            defaultValue = "180",
            description = "Longest load during a change, which then ends without load (default: ${DEFAULT-VALUE} s).")
    private double changeSeconds;

    @Option(names = "--no-peers", description = "Leave out the comparison with etcd.")
    private boolean withoutPeers;

    @Override
    Benchmark benchmark(Runner runner) {
        return new ElasticBenchmark(runner, options.plan(), !withoutPeers, seconds(changeSeconds));
    }
}
