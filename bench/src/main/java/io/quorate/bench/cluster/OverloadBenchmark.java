package io.quorate.bench.cluster;

import io.quorate.bench.figures.Machine;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Access;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import io.quorate.bench.load.Workload;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Measures three nodes under five times the load that they can serve.
///
/// The clients of the overload send again as soon as they have their replies, whatever these are. There are so many
/// requests in flight that the nodes are asked five times as often as at their peak.
public final class OverloadBenchmark {
    private static final KeySpace KEYS = KeySpace.of(100_000);
    private static final Workload MIXED = Workload.mixed(Request.get(), Request.set(100), 0.5);
    private static final int PEAK_CONNECTIONS = 48;
    private static final int PEAK_PIPELINE = 32;
    private static final int PEAK_WINDOWS = 3;
    private static final int CONNECTIONS = 600;
    private static final int PIPELINE_MAX = 1_024;
    private static final int TIMES = 5;

    /// The load is aimed this much higher, because it varies.
    private static final double MARGIN = 1.3;

    private static final int RECOVERY_SECONDS_MAX = 60;

    private final String launcher;
    private final Path folder;
    private final PrintStream out;
    private final Targets targets;
    private long seed;

    public OverloadBenchmark(String launcher, Path folder, PrintStream out) {
        this.launcher = launcher;
        this.folder = folder;
        this.out = out;
        targets = new Targets(out);
    }

    /// Prints each figure as soon as it is measured.
    ///
    /// @return whether no limit was missed
    public boolean run(Duration warmUp, Duration window) throws IOException {
        out.println(Machine.describe(Runtime.getRuntime().availableProcessors(), folder));
        try (var cluster = new LocalCluster(launcher, folder)) {
            cluster.call("ACL SETUSER light on >secret ~* +@all");
            usual(cluster.shares(KEYS), warmUp);
            overload(cluster, "all nodes", cluster.shares(KEYS), window);
            overload(cluster, "one node", cluster.shares(KEYS).subList(0, 1), window);
        }
        return targets.areMet();
    }

    private LoadResult load(List<Share> shares, int connections, int pipeline, Duration length, long itsSeed)
            throws IOException {
        return LoadGenerator.run(
                new LoadPlan(shares, KEYS, MIXED, connections, pipeline, Duration.ZERO, length, itsSeed),
                LoadGenerator.WindowListener.NONE);
    }

    private LoadResult usual(List<Share> shares, Duration length) throws IOException {
        return load(shares, PEAK_CONNECTIONS, PEAK_PIPELINE, length, ++seed);
    }

    private void overload(LocalCluster cluster, String name, List<Share> shares, Duration window) throws IOException {
        var peaks = new double[PEAK_WINDOWS];
        for (int i = 0; i < peaks.length; i++)
            peaks[i] = usual(shares, window.dividedBy(PEAK_WINDOWS)).operationsPerSecond();
        Arrays.sort(peaks);
        double peak = peaks[peaks.length / 2];
        out.printf(Locale.ROOT, "through %s: a peak of %,.0f requests a second%n", name, peak);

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

        report(heavy, pipeline, peak);
        double held = elections(cluster) - elections + (controller(cluster).equals(controller) ? 0 : 1);
        targets.judge("  new leaders and controllers", held, "", held == 0, "= 0");
        targets.judge("  back at 70 % of the peak after", recovery, "s", recovery <= 5, "<= 5");
        LoadResult other = resultOf(light);
        targets.judge(
                "  another user: failed requests", (double) other.errorCount(), "", other.errorCount() == 0, "= 0");
        double millis = other.latency().p99Micros() / 1e3;
        targets.judge("  another user: p99", millis, "ms", millis <= 1_000, "<= 1000");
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

    private void report(LoadResult heavy, int pipeline, double peak) {
        double asked = askedPerSecond(heavy, pipeline) / peak;
        targets.judge("  asked, to the peak", asked, "x", asked >= TIMES, ">= " + TIMES);
        double served = heavy.operationsPerSecond() / peak;
        targets.judge("  served, to the peak", served, "x", served >= 0.7, ">= 0.7");
        double millis = heavy.latency().p99Micros() / 1e3;
        targets.judge("  p99 of the served requests", millis, "ms", millis <= 2_000, "<= 2000");
        long others = heavy.errorCount() - refusedCount(heavy);
        if (others > 0) out.println(heavy.errors());
        targets.judge("  errors other than OVERLOADED", (double) others, "", others == 0, "= 0");
    }

    private static LoadResult resultOf(FutureTask<LoadResult> load) throws IOException {
        try {
            return load.get();
        } catch (ExecutionException failure) {
            throw new IOException("the other user: " + failure.getMessage(), failure);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupt);
        }
    }

    private static double elections(LocalCluster cluster) throws IOException {
        return cluster.metric(1, "quorate_cluster_elections_total");
    }

    private static String controller(LocalCluster cluster) throws IOException {
        return String.valueOf(cluster.call("NODE REPORT")).replaceAll("(?s).*\"controller\":\"(\\w+)\".*", "$1");
    }
}
