package io.quorate.bench.large;

import static io.quorate.bench.figures.Figures.figure;

import io.quorate.bench.figures.FigureTable;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Machine;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import io.quorate.bench.load.Workload;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Fills the servers, and then gives each as many reads as writes of random keys. They take turns, so that a change in
/// the machine's speed meets both. The one that waits is frozen: it would catch up on its compactions, and hide a
/// decline.
public final class LargeBenchmark {
    private static final int CONNECTIONS = 50;
    private static final int PIPELINE = 16;
    private static final int VALUE_BYTES = 100;
    private static final int WINDOW_COUNT = 20;

    /// Least rate of the last quarter beside the first. Such a decline is within the noise of a long run.
    private static final double STEADY = 0.9;

    /// Memory of Kvrocks beside its block cache: four write buffers of 64 MiB, and the process.
    private static final long KVROCKS_OTHER_BYTES = 384L << 20;

    private final LargeOptions options;
    private final KeySpace keys;
    private final PrintStream out;

    public LargeBenchmark(LargeOptions options, PrintStream out) {
        this.options = options;
        this.out = out;
        keys = KeySpace.of(options.keyCount());
    }

    /// @return true if Quorate has no errors, does not decline, and is level with Kvrocks if that is installed
    public boolean run() throws IOException, InterruptedException {
        out.println(Machine.describe(Runtime.getRuntime().availableProcessors(), options.folder()));
        out.println(options.keyCount() + " keys with values of " + VALUE_BYTES + " bytes, " + CONNECTIONS
                + " connections with pipelines of " + PIPELINE + ", no syncs. Each server has "
                + options.memoryBytes() / 1_000_000 + " MB, and the page cache of this machine.");
        ServerCommand quorate = ServerCommand.quorate(options.launcher()).withMemory(options.memoryBytes());
        try (var own = start(quorate)) {
            if (!ServerCommand.isInstalled("kvrocks")) {
                out.println("kvrocks: left out; put it on the path (micromamba create -p DIR -c conda-forge kvrocks)");
                return report(measure(List.of(own)));
            }
            long cacheMebibytes = (options.memoryBytes() - KVROCKS_OTHER_BYTES) >> 20;
            List<String> cache = List.of("--rocksdb.block_cache_size", Long.toString(cacheMebibytes));
            try (var peer = start(ServerCommand.KVROCKS.with(cache))) {
                return report(measure(List.of(own, peer)));
            }
        }
    }

    private ServerProcess start(ServerCommand command) throws IOException {
        out.println(command.name() + ": " + command);
        return ServerProcess.start(command, Durability.BUFFERED, options.folder());
    }

    /// A server and the figures of its turns.
    private static final class Side {
        final ServerProcess server;
        final long writtenBefore;
        final List<LoadResult> windows = new ArrayList<>();
        long residentBytes;

        Side(ServerProcess server) throws IOException {
            this.server = server;
            writtenBefore = writtenBytes(server);
        }

        LongRun result() throws IOException {
            long written = writtenBytes(server) - writtenBefore;
            return new LongRun(server.name(), windows, sizeOf(server.data().toFile()), written, residentBytes);
        }
    }

    private List<LongRun> measure(List<ServerProcess> servers) throws IOException {
        List<Side> sides = new ArrayList<>();
        try {
            for (ServerProcess server : servers) {
                out.println(server.version());
                fill(server);
                sides.add(new Side(server));
                server.freeze();
            }
            for (int window = 1; window <= WINDOW_COUNT; window++) {
                for (Side side : sides) takeTurn(side, window);
            }
            List<LongRun> runs = new ArrayList<>();
            for (Side side : sides) runs.add(side.result());
            return runs;
        } finally {
            for (ServerProcess server : servers) server.thaw();
        }
    }

    private void takeTurn(Side side, int window) throws IOException {
        var plan = new LoadPlan(
                List.of(Share.all(side.server.address(), keys)),
                keys,
                Workload.mixed(Request.get(), Request.set(VALUE_BYTES), 0.5),
                CONNECTIONS,
                PIPELINE,
                Duration.ZERO,
                options.length().dividedBy(WINDOW_COUNT),
                window);
        side.server.thaw();
        LoadResult result = LoadGenerator.run(plan, LoadGenerator.WindowListener.NONE);
        side.server.freeze();
        side.windows.add(result);
        side.residentBytes = Math.max(side.residentBytes, side.server.residentBytes());
        out.println("  " + window + ", " + side.server.name() + ": " + result.summary());
    }

    private void fill(ServerProcess server) throws IOException {
        LoadResult result = LoadGenerator.fillByMset(server.address(), keys, VALUE_BYTES, CONNECTIONS);
        out.println("  fill by MSET: " + result.summary());
    }

    private static long writtenBytes(ServerProcess server) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + server.pid() + "/io"))) {
            return lines.filter(line -> line.startsWith("write_bytes:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
    }

    /// A file that a compaction deletes meanwhile counts as empty.
    private static long sizeOf(File file) {
        File[] within = file.listFiles();
        return within == null
                ? file.length()
                : Stream.of(within).mapToLong(LargeBenchmark::sizeOf).sum();
    }

    private boolean report(List<LongRun> runs) {
        var table = new FigureTable(
                "server",
                "/s",
                "last quarter / first",
                "p99 ms",
                "MB on disk",
                "bytes written a request",
                "MB resident",
                "errors");
        for (LongRun run : runs) {
            table.add(List.of(
                    run.server(),
                    Figures.rate(run.perSecond()),
                    figure("%.2f", run.lastOverFirst()),
                    Figures.millis(run.p99Micros()),
                    figure("%.0f", run.diskBytes() / 1e6),
                    figure("%.0f", run.writtenBytesPerRequest()),
                    figure("%.0f", run.residentBytes() / 1e6),
                    Long.toString(run.errorCount())));
        }
        out.println("\n" + table.text());
        LongRun own = runs.getFirst();
        double ratio = own.perSecond() / runs.getLast().perSecond();
        if (runs.size() > 1) out.println("Quorate is at " + figure("%.2f", ratio) + " x Kvrocks; the target is 1.");
        return own.errorCount() == 0 && own.lastOverFirst() >= STEADY && ratio >= 1;
    }
}
