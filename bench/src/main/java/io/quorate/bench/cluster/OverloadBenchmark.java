package io.quorate.bench.cluster;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Access;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Measures three nodes under five times the load that they can serve.
///
/// The clients of the overload send again as soon as they have their replies, whatever these are. There are so many
/// requests in flight that the nodes are asked five times as often as at their peak.
public final class OverloadBenchmark implements Benchmark {
    private static final KeySpace KEYS = KeySpace.of(100_000);
    private static final List<Request> MIXED = List.of(Request.get(), Request.set(100));
    private static final int PEAK_CONNECTIONS = 48;
    private static final int PEAK_PIPELINE = 32;
    private static final int PEAK_WINDOWS = 3;
    private static final int CONNECTIONS = 600;
    private static final int PIPELINE_MAX = 1_024;
    private static final int TIMES = 5;

    /// The load is aimed this much higher, because it varies.
    private static final double MARGIN = 1.3;

    private static final int RECOVERY_SECONDS_MAX = 60;

    private final Runner runner;
    private final Duration warmUp;
    private final Duration window;
    private long seed;

    public OverloadBenchmark(Runner runner, Duration warmUp, Duration window) {
        Options.atLeast("--window", Sample.seconds(window), 0.001);
        Options.atLeast("--warm-up", Sample.seconds(warmUp), 0.001);
        this.runner = runner;
        this.warmUp = warmUp;
        this.window = window;
    }

    @Override
    public void run() throws IOException, InterruptedException {
        try (var cluster = new LocalCluster(runner.launcher(), runner.folder(), LocalCluster.NODES)) {
            cluster.call("ACL SETUSER light on >secret ~* +@all");
            usual(cluster.shares(KEYS), warmUp);
            overload(cluster, "through all nodes", cluster.shares(KEYS));
            overload(cluster, "through one node", cluster.shares(KEYS).subList(0, 1));
        }
    }

    private LoadResult load(List<Share> shares, int connections, int pipeline, Duration length, long itsSeed)
            throws IOException {
        var plan = new LoadPlan(shares, KEYS, MIXED, connections, pipeline, itsSeed);
        return LoadGenerator.run(plan, Duration.ZERO, length, LoadGenerator.WindowListener.NONE);
    }

    private LoadResult usual(List<Share> shares, Duration length) throws IOException {
        return load(shares, PEAK_CONNECTIONS, PEAK_PIPELINE, length, ++seed);
    }

    private void overload(LocalCluster cluster, String name, List<Share> shares)
            throws IOException, InterruptedException {
        List<Double> peaks = new ArrayList<>();
        for (int i = 0; i < PEAK_WINDOWS; i++)
            peaks.add(usual(shares, window.dividedBy(PEAK_WINDOWS)).operationsPerSecond());
        runner.add(Reading.of(name + ": peak", Reading.QUORATE, Reading.RATE, peaks));
        double peak = Figures.median(peaks);

        double elections = elections(cluster);
        String controller = controller(cluster);
        // A first overload shows how long the pipelines must be.
        int guess = Math.clamp(Math.round(TIMES * peak / CONNECTIONS), 1, PIPELINE_MAX);
        double rate = askedPerSecond(load(shares, CONNECTIONS, guess, window, ++seed), guess);
        int pipeline = Math.clamp(Math.round(guess * MARGIN * TIMES * peak / rate), 1, PIPELINE_MAX);

        var access = new Access(Optional.empty(), List.of("light", "secret"));
        var light = new FutureTask<>(() -> load(List.of(shares.getFirst().by(access)), 1, 1, window, 0));
        Thread.ofPlatform().daemon().start(light);
        long began = System.nanoTime();
        LoadResult heavy = load(shares, CONNECTIONS, pipeline, window, ++seed);
        int slowCount = 0;
        long probed = System.nanoTime();
        while (usual(shares, Duration.ofSeconds(1)).operationsPerSecond() < 0.7 * peak
                && ++slowCount < RECOVERY_SECONDS_MAX) probed = System.nanoTime();
        double recovery = (probed - began - window.toNanos()) / 1e9;

        report(name, heavy, pipeline, peak);
        double held = elections(cluster) - elections + (controller(cluster).equals(controller) ? 0 : 1);
        runner.add(name + ": new leaders and controllers", held, "", Aim.atMost(0));
        runner.add(name + ": back at 70 % of the peak after", recovery, "s", Aim.atMost(5));
        LoadResult other = resultOf(light);
        runner.add(name + ": another user: failed requests", (double) other.errorCount(), "", Aim.atMost(0));
        double millis = other.latency().p99Micros() / 1e3;
        runner.add(name + ": another user: p99", millis, "ms", Aim.atMost(1000));
    }

    private static long refusedCount(LoadResult heavy) {
        return heavy.errors().entrySet().stream()
                .filter(error -> error.getKey().contains("-OVERLOADED"))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /// The last pipelines may have been answered after the window, and do not count.
    private static double askedPerSecond(LoadResult heavy, int pipeline) {
        return heavy.operationsPerSecond()
                + Math.max(0, refusedCount(heavy) - (long) CONNECTIONS * pipeline) / Sample.seconds(heavy.elapsed());
    }

    private void report(String name, LoadResult heavy, int pipeline, double peak) {
        double asked = askedPerSecond(heavy, pipeline) / peak;
        runner.add(name + ": asked, to the peak", asked, "x", Aim.atLeast(TIMES));
        double served = heavy.operationsPerSecond() / peak;
        runner.add(name + ": served, to the peak", served, "x", Aim.atLeast(0.7));
        double millis = heavy.latency().p99Micros() / 1e3;
        runner.add(name + ": p99 of the served requests", millis, "ms", Aim.atMost(2000));
        long others = heavy.errorCount() - refusedCount(heavy);
        if (others > 0) runner.note(name + ": " + heavy.errors());
        runner.add(name + ": errors other than OVERLOADED", (double) others, "", Aim.atMost(0));
    }

    private static LoadResult resultOf(FutureTask<LoadResult> load) throws IOException, InterruptedException {
        try {
            return load.get();
        } catch (ExecutionException failure) {
            throw new IOException("the other user: " + failure.getMessage(), failure);
        }
    }

    private static double elections(LocalCluster cluster) throws IOException {
        return cluster.metric(1, "quorate_cluster_elections_total");
    }

    private static String controller(LocalCluster cluster) throws IOException {
        return String.valueOf(cluster.call("NODE REPORT")).replaceAll("(?s).*\"controller\":\"(\\w+)\".*", "$1");
    }
}
