package io.quorate.bench.large;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// Fills the servers, and then gives each as many reads as writes of random keys. They take turns, so that a change in
/// the machine's speed meets both. The one that waits is frozen: it would catch up on its compactions, and hide a
/// decline.
public final class LargeBenchmark implements Benchmark {
    private static final int CONNECTIONS = 50;
    private static final int PIPELINE = 16;
    private static final int VALUE_BYTES = 100;
    private static final int WINDOW_COUNT = 20;

    /// Least rate of the last quarter beside the first. Such a decline is within the noise of a long run.
    private static final double STEADY = 0.9;

    /// Memory of Kvrocks beside its block cache: four write buffers of 64 MiB, and the process.
    private static final long KVROCKS_OTHER_BYTES = 384L << 20;

    private static final int MEGABYTES_MIN = 1_000;
    private static final String ROW = "GET and SET";

    private final Runner runner;
    private final KeySpace keys;
    private final long memoryBytes;
    private final Duration window;

    /// @param megabytes memory of each server
    /// @param minutes length of each server's mixed load
    public LargeBenchmark(Runner runner, long keyCount, int megabytes, double minutes) {
        Options.atLeast("--keys", (double) keyCount, 1);
        Options.atLeast("--megabytes", megabytes, MEGABYTES_MIN);
        Options.atLeast("--minutes", minutes, 0.02);
        this.runner = runner;
        keys = KeySpace.of(keyCount);
        memoryBytes = megabytes * 1_000_000L;
        window = Duration.ofSeconds(Math.round(minutes * 60)).dividedBy(WINDOW_COUNT);
    }

    @Override
    public void run() throws IOException, InterruptedException {
        runner.note(keys.count() + " keys with values of " + VALUE_BYTES + " bytes, " + CONNECTIONS
                + " connections with pipelines of " + PIPELINE + ", no syncs. Each server has "
                + memoryBytes / 1_000_000 + " MB, and the page cache of this machine.");
        List<ServerCommand> commands = new ArrayList<>();
        commands.add(ServerCommand.quorate(runner.launcher()).withMemory(memoryBytes));
        List<String> cache =
                List.of("--rocksdb.block_cache_size", Long.toString((memoryBytes - KVROCKS_OTHER_BYTES) >> 20));
        if (ServerCommand.isInstalled("kvrocks")) commands.add(ServerCommand.KVROCKS.with(cache));
        else runner.note("kvrocks: left out; put it on the path (micromamba create -p DIR -c conda-forge kvrocks)");
        List<Side> sides = new ArrayList<>();
        try {
            SequencedMap<String, Runner.Window> windows = new LinkedHashMap<>();
            for (ServerCommand command : commands) {
                sides.add(new Side(ServerProcess.start(command, Durability.BUFFERED, runner.folder())));
                runner.note(command.name() + ": " + sides.getLast().server.version() + " (" + command + ")");
                sides.getLast().fill();
                windows.put(command.name(), sides.getLast()::takeTurn);
            }
            List<Aim> aims = List.of(Aim.rate(ServerCommand.KVROCKS.name(), 1));
            List<Reading> readings = runner.compare(ROW, Rounds.exactly(WINDOW_COUNT), windows, aims);
            for (int i = 0; i < sides.size(); i++) sides.get(i).report(readings.get(i));
        } finally {
            for (Side side : sides) side.server.close();
        }
    }

    /// A server and the figures of its turns.
    private final class Side {
        private final ServerProcess server;
        private long writtenBefore;
        private long requestCount;

        /// The most memory at the end of a window.
        private long residentBytes;

        Side(ServerProcess server) {
            this.server = server;
        }

        void fill() throws IOException {
            runner.note(server.name() + ", fill by MSET: "
                    + LoadGenerator.fillByMset(server.address(), keys, VALUE_BYTES, CONNECTIONS)
                            .summary());
            writtenBefore = server.writtenBytes();
            server.freeze();
        }

        Sample takeTurn(int round) throws IOException {
            List<Request> mixed = List.of(Request.get(), Request.set(VALUE_BYTES));
            var plan = new LoadPlan(
                    List.of(Share.all(server.address(), keys)), keys, mixed, CONNECTIONS, PIPELINE, round + 1);
            var gauge = new Gauge(List.of(server));
            server.thaw();
            LoadResult result = LoadGenerator.run(plan, Duration.ZERO, window, gauge);
            server.freeze();
            requestCount += result.operations();
            residentBytes = Math.max(residentBytes, server.residentBytes());
            return gauge.sample(result);
        }

        void report(Reading load) throws IOException {
            List<Double> rates = load.all(Sample::value);
            add("last quarter / first", firstQuarter(rates.reversed()) / firstQuarter(rates), "x", Aim.atLeast(STEADY));
            add("on disk", sizeOf(server.data().toFile()) / 1e6, "MB");
            add("written for a request", (double) (server.writtenBytes() - writtenBefore) / requestCount, "bytes");
            add("resident", residentBytes / 1e6, "MB");
        }

        private static double firstQuarter(List<Double> rates) {
            return rates.stream()
                    .limit(WINDOW_COUNT / 4)
                    .mapToDouble(Double::doubleValue)
                    .sum();
        }

        private void add(String row, double value, String unit, Aim... aims) {
            runner.add(Reading.of(row, server.name(), unit, List.of(value)), aims);
        }
    }

    /// A file that a compaction deletes meanwhile counts as empty.
    private static long sizeOf(File file) {
        File[] within = file.listFiles();
        return within == null
                ? file.length()
                : Stream.of(within).mapToLong(LargeBenchmark::sizeOf).sum();
    }
}
