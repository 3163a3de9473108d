package io.quorate.cli;

import io.quorate.bench.large.LargeBenchmark;
import io.quorate.bench.large.LargeOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `quorate bench large`.
@Command(
        name = "large",
        description = {
            "Measures a node with more data than memory under reads and writes, in turns with Kvrocks. Takes an hour.",
            "Status 1 if a target is missed."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class LargeCommand implements Callable<Integer> {

    @Option(names = "--keys", paramLabel = "N", description = "Number of keys (default: ${DEFAULT-VALUE}).")
    private long keyCount = 50_000_000;

    @Option(names = "--megabytes", paramLabel = "N", description = "Memory of a server (default: ${DEFAULT-VALUE}).")
    private int megabytes = 2_000;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Length of a server's load (default: ${DEFAULT-VALUE}).")
    private double minutes = 20;

    @Mixin
    private FolderOption folder;

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException, InterruptedException {
        var options = new LargeOptions(
                BenchCommand.launcher(),
                keyCount,
                megabytes * 1_000_000L,
                Duration.ofSeconds(Math.round(minutes * 60)),
                folder.create());
        return new LargeBenchmark(options, System.out).run() ? 0 : 1;
    }
}
