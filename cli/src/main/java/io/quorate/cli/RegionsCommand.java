package io.quorate.cli;

import io.quorate.bench.cluster.RegionsBenchmark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Folder for the nodes' data (default: a temporary folder).")
    private @Nullable Path folder;

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException {
        return new RegionsBenchmark(BenchCommand.launcher(), BenchCommand.folder(folder), System.out).run() ? 0 : 1;
    }
}
