package io.quorate.bench.headline;

import io.quorate.bench.applications.ApplicationsBenchmark;
import io.quorate.bench.applications.ApplicationsOptions;
import io.quorate.bench.cluster.ClusterBenchmark;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Machine;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.single.SingleNodeBenchmark;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs the published rows of four benchmarks, and writes their figures into the manual.
///
/// The loads and times are fixed, because the manual describes them.
///
/// @param launcher the script `quorate` of the checkout whose pages are written
/// @param commit the commit of that checkout
/// @param folder for the stores' data
public record HeadlineBenchmark(String launcher, String commit, Path folder) {
    private static final Rounds ROUNDS = Rounds.within(Duration.ofMinutes(2));
    private static final int KILLS = 3;
    private static final long KEYS = 100_000;
    private static final long RESIDENT_KEYS = 1_000_000;
    private static final long PEER_KEYS = 3_000_000;
    private static final int VALUE_BYTES = 100;
    private static final Duration WINDOW = Duration.ofMillis(1_500);
    private static final Duration WARM_UP = Duration.ofSeconds(12);

    /// Gives a window of `redis-benchmark` 200,000 requests.
    private static final Duration PEERS_WINDOW = Duration.ofSeconds(1);

    /// Gives each row of `redis-benchmark` 700,000 requests.
    private static final Duration PEERS_WARM_UP = Duration.ofSeconds(21);

    /// Three nodes compile on the same cores.
    private static final Duration CLUSTER_WARM_UP = Duration.ofSeconds(30);

    /// Measures, and writes the pages. A missed target of a benchmark is no failure: its figure is published.
    ///
    /// @param report receives the full report of each benchmark
    /// @throws IOException at once if a program or a page is missing; later if a request fails
    public void run(PrintStream report, PrintStream progress) throws IOException, InterruptedException {
        var pages = new Pages(checkout());
        pages.check();
        String peers = Versions.ofPeers();
        Map<String, String> missing = ApplicationsBenchmark.missing(scripts(), Section.APPLICATIONS.rows());
        if (!missing.isEmpty()) throw new IOException("applications are missing: " + missing);
        ClusterBenchmark.buildClients(launcher);

        long began = System.nanoTime();
        List<Reading> readings = new ArrayList<>();
        for (Section section : Section.values()) {
            var runner = new Runner(launcher, folder, false, report, progress);
            if (!runner.run(benchmark(section, runner)) && section == Section.APPLICATIONS)
                throw new IOException("an application has failed: the report above has the cause. No page is changed");
            readings.addAll(runner.readings());
            new Results(readings).check(section);
        }
        var results = new Results(readings);
        String setting = "- Machine: " + Machine.describe(folder) + ".\n"
                + "- Stores: Quorate at commit " + commit + ", " + peers + ".\n"
                + "- The run took " + Math.round((System.nanoTime() - began) / 60e9) + " minutes.\n";
        report.println("\n" + setting + "\n" + results.summary());
        pages.write(results, setting);
        report.println("Written: " + String.join(", ", Pages.README, Pages.PERFORMANCE, Pages.CHART));
    }

    private Benchmark benchmark(Section section, Runner runner) {
        Plan plan = switch (section) {
            case SINGLE -> plan(section, WINDOW, WARM_UP);
            case PEERS -> plan(section, PEERS_WINDOW, PEERS_WARM_UP);
            case CLUSTER, APPLICATIONS -> plan(section, WINDOW, CLUSTER_WARM_UP);
        };
        return switch (section) {
            case SINGLE, PEERS ->
                new SingleNodeBenchmark(
                        runner,
                        plan,
                        new SingleNodeBenchmark.Setup(
                                ServerCommand.quorate(launcher),
                                Optional.of(ServerCommand.REDIS),
                                RESIDENT_KEYS,
                                PEER_KEYS,
                                false));
            case CLUSTER ->
                new ClusterBenchmark(runner, plan, new ClusterBenchmark.Setup(Optional.empty(), 3, 0, true, KILLS));
            case APPLICATIONS ->
                new ApplicationsBenchmark(
                        runner,
                        new ApplicationsOptions(
                                scripts(), Optional.empty(), "redis-server", List.of(), plan, CLUSTER_WARM_UP, 0));
        };
    }

    private static Plan plan(Section section, Duration window, Duration warmUp) {
        return new Plan(ROUNDS, window, warmUp, KEYS, VALUE_BYTES, section.rows());
    }

    private Path scripts() {
        return checkout().resolve("bench/applications");
    }

    private Path checkout() {
        return Path.of(launcher).toAbsolutePath().resolveSibling("");
    }
}
