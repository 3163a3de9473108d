package io.quorate.cli;

import io.quorate.bench.cluster.RegionsBenchmark;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `quorate bench regions`.
@Command(
        name = "regions",
        description = {
            "Measures five nodes in three regions, 80 ms apart: latencies, the loss of a region, and compression.",
            "Status 1 if a target is missed."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class RegionsCommand implements Callable<Integer> {

    @Mixin
    private FolderOption folder;

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException {
        return new RegionsBenchmark(BenchCommand.launcher(), folder.create(), System.out).run() ? 0 : 1;
    }
}
