package io.quorate.cli;

import io.quorate.bench.headline.HeadlineBenchmark;
import io.quorate.cli.terminal.BaseCommand;
import io.quorate.server.config.Build;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `quorate bench headline`.
@Command(
        name = "headline",
        description = {
            "Measures the published figures beside Redis 8, Valkey, Kvrocks and etcd, in up to about an hour.",
            "Writes their tables into README.md and docs/reference/performance.md of this checkout, and their chart. Leave the machine alone meanwhile."
        })
final class HeadlineCommand extends BaseCommand {
    @Mixin
    private FolderOption folder;

    @Override
    @SuppressWarnings("SystemOut") // the benchmark writes to the streams of the process
    public Integer call() throws IOException, InterruptedException {
        new HeadlineBenchmark(BenchCommand.launcher(), Build.commit(), folder.create()).run(System.out, System.err);
        return 0;
    }
}
