package io.quorate.cli;

import io.quorate.bench.headline.HeadlineBenchmark;
import io.quorate.server.config.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate bench headline`.
@Command(
        name = "headline",
        description = {
            "Measures the published figures beside Redis 8, Valkey, Kvrocks and etcd, in 30 to 40 minutes.",
            "Writes their tables into README.md and docs/reference/performance.md of this checkout, and their chart. Leave the machine alone meanwhile."
        },
        mixinStandardHelpOptions = true)
final class HeadlineCommand implements Callable<Integer> {
    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Folder for the servers' data (default: a temporary folder).")
    private @Nullable Path folder;

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException, InterruptedException {
        new HeadlineBenchmark(BenchCommand.launcher(), Build.commit(), BenchCommand.folder(folder))
                .run(System.out, System.err);
        return 0;
    }
}
