package io.quorate.bench.scale;

import io.quorate.bench.cluster.LocalCluster;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ThreadTimes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;

/// Measures a cluster of real processes with one shard each.
///
/// The processor time is that beyond an idle window, and without the compilers: neither grows with the load, and both
/// would be much of it at the rate that a small machine allows.
final class RealNodes {
    private static final int KEYS_A_NODE = 5_000;
    private static final int WINDOWS = 3;
    private static final int ATTEMPTS_MAX = 6;

    /// Largest share of the compilers in a window that counts, unless there are too few such windows.
    private static final double COMPILING_SHARE_MAX = 0.1;

    private static final long SECOND = 1_000_000_000;

    /// One node's use of resources per second, measured over a window.
    ///
    /// @param threads cores by the name and the id of each thread, without the compilers
    private record Rates(Map<String, Double> threads, double compiling, double frames, double bytes, double syncs) {
        double cores() {
            return threads.values().stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    /// @param writes answered in each second, for each node
    private record Window(List<Rates> nodes, double writes) {
        double sum(ToDoubleFunction<Rates> figure) {
            return nodes.stream().mapToDouble(figure).sum();
        }

        double most(ToDoubleFunction<Rates> figure) {
            return nodes.stream().mapToDouble(figure).max().orElseThrow() / writes;
        }
    }

    private record Reading(ThreadTimes threads, double frames, double bytes, double syncs) {}

    private final ScaleOptions options;
    private final int count;
    private final LocalCluster cluster;
    private final KeySpace keys;
    private final Runner runner;

    private RealNodes(ScaleOptions options, int count, LocalCluster cluster, Runner runner) {
        this.options = options;
        this.count = count;
        this.cluster = cluster;
        this.runner = runner;
        keys = KeySpace.of((long) KEYS_A_NODE * count);
    }

    static Usage measure(ScaleOptions options, int count, Runner runner) throws IOException {
        List<String> arguments = List.of(ServerCommand.SPREAD, "--set=cores=2");
        try (var cluster =
                new LocalCluster(runner.launcher(), runner.folder(), Collections.nCopies(count, arguments))) {
            return new RealNodes(options, count, cluster, runner).measure();
        }
    }

    private Usage measure() throws IOException {
        warmUp();
        List<Window> windows = new ArrayList<>();
        int steadyCount = 0;
        for (int attempt = 1; attempt <= ATTEMPTS_MAX && steadyCount < WINDOWS; attempt++) {
            try (var bursts = connect()) {
                windows.add(window(bursts, options.rate()));
                if (compilingShare(windows.getLast()) <= COMPILING_SHARE_MAX) steadyCount++;
            } catch (IOException moved) {
                if (windows.size() + ATTEMPTS_MAX - attempt < WINDOWS) throw moved;
                runner.progress(count + " nodes: a window does not count, because " + moved.getMessage());
            }
        }
        if (steadyCount < WINDOWS) {
            runner.progress(count + " nodes still compile, for " + Math.round(100 * compilingShare(windows.getLast()))
                    + " % as long as they work: more --warm-up-writes make them faster");
        }

        Window idle;
        try (var bursts = connect()) {
            idle = window(bursts, 0);
        }
        return windows.stream()
                .sorted(Comparator.comparingDouble(RealNodes::compilingShare))
                .limit(WINDOWS)
                .map(window -> usage(window, idle))
                .sorted(Comparator.comparingDouble(Usage::cpuMicros))
                .toList()
                .get(WINDOWS / 2);
    }

    private Bursts connect() throws IOException {
        return new Bursts(cluster.directShares(keys), keys);
    }

    /// Nodes that compile on few cores may be taken for slow, and then lose their leads for a while.
    private void warmUp() throws IOException {
        int sent = 0;
        for (int attempt = 1; sent < options.warmUpWrites(); attempt++) {
            try (var bursts = connect()) {
                for (; sent < options.warmUpWrites(); sent += options.burst()) bursts.send(options.burst() * count);
            } catch (IOException moved) {
                if (attempt == 20 * ATTEMPTS_MAX) throw moved;
            }
        }
    }

    private static double compilingShare(Window window) {
        return window.sum(Rates::compiling) / window.sum(Rates::cores);
    }

    /// @param rate writes a second for each node; 0 for none
    private Window window(Bursts bursts, int rate) throws IOException {
        List<Reading> before = read(true);
        long began = System.nanoTime();
        long length = options.window().toNanos();
        long sent = 0;
        for (long elapsed = 0; elapsed < length; elapsed = System.nanoTime() - began) {
            long due = rate == 0 ? length : sent * SECOND / rate;
            if (due > elapsed) {
                LockSupport.parkNanos(Math.min(due, length) - elapsed);
                continue;
            }
            bursts.send(options.burst() * count);
            sent += options.burst();
        }
        double seconds = (double) (System.nanoTime() - began) / SECOND;
        List<Reading> after = read(false);

        List<Rates> nodes = new ArrayList<>();
        for (int node = 0; node < count; node++) nodes.add(rates(before.get(node), after.get(node), seconds));
        double writes = (double) sent / seconds;
        if (writes < 0.9 * rate)
            throw new IOException("the machine allows only " + Math.round(writes) + " writes a second for each of "
                    + count + " nodes: lower --rate");
        return new Window(nodes, writes);
    }

    /// The metrics take time of their own, so the threads are read after them at the beginning, and before at the end.
    private List<Reading> read(boolean isBeginning) throws IOException {
        List<ThreadTimes> threads = isBeginning ? List.of() : threadTimes();
        List<double[]> metrics = new ArrayList<>();
        for (int node = 1; node <= count; node++) {
            metrics.add(cluster.metrics(
                    node,
                    "quorate_peer_sent_frames",
                    "quorate_peer_sent_bytes",
                    "quorate_commit_log_sync_duration_seconds_count"));
        }
        if (isBeginning) threads = threadTimes();
        List<Reading> all = new ArrayList<>();
        for (int node = 0; node < count; node++) {
            double[] its = metrics.get(node);
            all.add(new Reading(threads.get(node), its[0], its[1], its[2]));
        }
        return all;
    }

    private List<ThreadTimes> threadTimes() {
        return cluster.nodes().stream()
                .map(node -> ThreadTimes.of(List.of(node.pid())))
                .toList();
    }

    private static Rates rates(Reading before, Reading after, double seconds) {
        Map<String, Double> threads = after.threads().secondsSince(before.threads());
        threads.replaceAll((_, used) -> used / seconds);
        double all = threads.values().stream().mapToDouble(Double::doubleValue).sum();
        threads.keySet().removeIf(name -> name.startsWith(ThreadTimes.COMPILER + " "));
        return new Rates(
                threads,
                all - threads.values().stream().mapToDouble(Double::doubleValue).sum(),
                (after.frames() - before.frames()) / seconds,
                (after.bytes() - before.bytes()) / seconds,
                (after.syncs() - before.syncs()) / seconds);
    }

    private Usage usage(Window window, Window idle) {
        double cores = 0;
        Map.Entry<String, Double> busiest = Map.entry("none", 0.0);
        for (int node = 0; node < count; node++) {
            Rates busy = window.nodes().get(node);
            Rates calm = idle.nodes().get(node);
            cores = Math.max(cores, busy.cores() - calm.cores());
            for (var thread : busy.threads().entrySet()) {
                double used = thread.getValue() - calm.threads().getOrDefault(thread.getKey(), 0.0);
                if (used > busiest.getValue()) busiest = Map.entry(thread.getKey(), used);
            }
        }
        return new Usage(
                count,
                1e6 * cores / window.writes(),
                1e6 * busiest.getValue() / window.writes(),
                busiest.getKey().replaceAll(" [0-9]+$", ""),
                window.most(Rates::frames),
                window.most(Rates::bytes),
                window.most(Rates::syncs));
    }
}
