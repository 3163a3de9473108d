package io.quorate.cli;

import io.quorate.bench.cluster.OverloadBenchmark;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `quorate bench overload`.
@Command(
        name = "overload",
        description = {
            "Loads three nodes with five times what they can serve, by clients that retry at once.",
            "Status 1 if a target is missed."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class OverloadCommand implements Callable<Integer> {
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

    @Mixin
    private FolderOption folder;

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException {
        return new OverloadBenchmark(BenchCommand.launcher(), folder.create(), System.out)
                        .run(BenchCommand.seconds(warmUpSeconds), BenchCommand.seconds(windowSeconds))
                ? 0
                : 1;
    }
}
