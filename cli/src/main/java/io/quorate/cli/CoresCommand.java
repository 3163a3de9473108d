package io.quorate.cli;

import io.quorate.bench.cores.CoresBenchmark;
import io.quorate.bench.cores.LoadedNode;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Runner;
import io.quorate.core.identity.ShardId;
import io.quorate.server.StartException;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `quorate bench cores`.
@Command(
        name = "cores",
        description =
                "Measures a node with one shard, two, four and so on. Each shard generates its own load, without sockets.")
final class CoresCommand extends BenchmarkCommand {

    @Option(names = "--shards", paramLabel = "N", description = "Most shards (default: the number of cores).")
    private int shardsMax = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, ShardId.COUNT_MAX);

    @Option(names = "--keys", paramLabel = "N", description = "Keys of a node (default: ${DEFAULT-VALUE}).")
    private int keyCount = 1_000_000;

    @Mixin
    private final WindowOptions windows = new WindowOptions(2, 8);

    /// Makes this process a measured node with so many shards.
    @Option(names = "--node", hidden = true)
    private int nodeShardCount;

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException, InterruptedException, StartException {
        if (nodeShardCount == 0) return super.call();
        LoadedNode.serve(nodeShardCount, keyCount, folder(), System.in, System.out);
        return 0;
    }

    @Override
    Benchmark benchmark(Runner runner) {
        return new CoresBenchmark(
                runner,
                windows.rounds(),
                seconds(windows.windowSeconds),
                seconds(windows.warmUpSeconds),
                keyCount,
                shardsMax);
    }
}
