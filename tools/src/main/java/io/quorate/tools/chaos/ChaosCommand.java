package io.quorate.tools.chaos;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.server.process.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate chaos`: tests a cluster of real processes with every available fault.
@Command(
        name = "chaos",
        description = {
            "Starts a cluster of three processes, and kills, pauses and isolates them, one fault after another, while"
                    + " clients work. All replies are checked. As root it also simulates losses of power and network"
                    + " faults.",
            "Status 0 if all checks passed."
        })
public final class ChaosCommand extends BaseCommand {
    private static final int MINUTES_MAX = 10_000;
    private static final int DATA_MEGABYTES_MAX = 100_000;

    @Option(names = "--minutes", paramLabel = "M", description = "Duration (default: 5).")
    private int minutes = 5;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Repeats the faults of an earlier run; their timing on the machine still differs.")
    private @Nullable Long seed;

    @Option(
            names = "--real-size",
            description = "Five nodes with two shards each, and data of three times their memory in tables of every"
                    + " kind, beside a job queue, a console and backups. Nodes also die for long, lose or fill their"
                    + " disks, join and leave. Needs a checkout, Node.js and SeaweedFS.")
    private boolean isRealSize;

    @Option(
            names = "--data-mib",
            paramLabel = "N",
            description = "One copy of the data with --real-size (default: " + RealSizeRun.USUAL_DATA_MEGABYTES + ").")
    private @Nullable Integer dataMegabytes;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (minutes < 1 || minutes > MINUTES_MAX) {
            throw wrong("--minutes: " + minutes + " (must be 1 to " + MINUTES_MAX + ")");
        }
        if (dataMegabytes != null && (!isRealSize || dataMegabytes < 1 || dataMegabytes > DATA_MEGABYTES_MAX)) {
            throw wrong(
                    "--data-mib: " + dataMegabytes + " (must be 1 to " + DATA_MEGABYTES_MAX + ", with --real-size)");
        }
        var out = out();
        long drawn = seed == null ? System.nanoTime() : seed;
        Path folder = Files.createTempDirectory("quorate-chaos-");
        out.println("seed " + drawn + "; the nodes' output is in " + folder);
        out.flush();
        List<String> wrong = isRealSize
                ? new RealSizeRun(
                                Duration.ofMinutes(minutes),
                                Objects.requireNonNullElse(dataMegabytes, RealSizeRun.USUAL_DATA_MEGABYTES),
                                drawn,
                                checkout(),
                                folder,
                                out)
                        .run()
                : new ChaosRun(Duration.ofMinutes(minutes), drawn, folder, out).run();
        out.println();
        if (wrong.isEmpty()) {
            WorkFolder.delete(folder);
            out.println("clean: nothing lost, nothing doubled, no stale read, and nothing grew");
            return 0;
        }
        out.println("WRONG, " + wrong.size() + " times; the first: " + wrong.getFirst());
        return 1;
    }

    /// The folder of the launcher, which is the root of a checkout.
    private static Path checkout() throws IOException {
        String launcher = System.getProperty("quorate.launcher");
        if (launcher == null) throw new IOException("--real-size needs a checkout: run it with the script ./quorate");
        return Path.of(launcher).toAbsolutePath().resolveSibling("");
    }
}
