package io.quorate.bench.cluster;

import static io.quorate.bench.figures.Figures.median;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Argument;
import io.quorate.bench.load.ExpectedReply;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.load.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// Measures range tables and the remedies for skew, and what clients notice of splits, merges, `TABLE ALTER` and nodes
/// that come and go.
public final class ElasticBenchmark implements Benchmark {
    private static final int KEYS_MIN = 10_000;
    private static final int CONNECTIONS = 48;
    private static final int FILL_PIPELINE = 64;
    private static final int RANGE_CONNECTIONS = 15;
    private static final long RANGE_KEYS_MAX = 200_000;
    private static final int TIMED_KEYS = 200_000;

    /// Time without a move after which a change is over. A range is merged once it has been cold for 20 s.
    private static final Duration QUIET = Duration.ofSeconds(5);

    private static final Duration COLD = Duration.ofSeconds(30);

    /// Processor time a second below which the nodes are idle.
    private static final Duration IDLE_CPU = Duration.ofMillis(600);

    private static final int IDLE_SECONDS_MAX = 300;

    /// The parts of a run, in their order. `merges` needs the `splits` before it.
    private static final List<String> PARTS = List.of("tables", "splits", "merges", "alter", "nodes");

    private final Runner runner;
    private final Plan plan;
    private final boolean hasPeers;
    private final Duration loadedMax;
    private final List<String> parts;
    private final KeySpace ranged;
    private final KeySpace hashed;
    private long seed;

    /// Half of the keys lie in a range table, and half in a table by hash.
    ///
    /// @param loadedMax longest measurement of a change; its rest runs without load, and so much faster
    public ElasticBenchmark(Runner runner, Plan plan, boolean hasPeers, Duration loadedMax) {
        Options.atLeast("--keys", (double) plan.keys(), KEYS_MIN);
        Options.atLeast("--warm-up", Sample.seconds(plan.warmUp()), 0.001);
        Options.atLeast("--change", Sample.seconds(loadedMax), 0.001);
        this.runner = runner;
        this.plan = plan;
        this.hasPeers = hasPeers;
        this.loadedMax = loadedMax;
        parts = Options.select("--only", plan.only(), PARTS, part -> part);
        ranged = new KeySpace("ranged:", plan.keys() / 2);
        hashed = new KeySpace("hashed:", plan.keys() / 2);
    }

    @Override
    public void run() throws IOException, InterruptedException {
        runner.note(plan.text());
        try (var cluster = new LocalCluster(runner.launcher(), runner.folder(), LocalCluster.NODES)) {
            boolean hasTables = parts.contains("tables");
            if (hasTables) skew(cluster);
            if (hasTables && hasPeers) ranges(cluster);
            cluster.call("TABLE CREATE ranged partition=range");
            cluster.call("TABLE CREATE hashed");
            fill(cluster, ranged);
            fill(cluster, hashed);
            awaitRest(cluster, CompletableFuture.completedFuture(true), QUIET);
            if (hasTables) {
                awaitIdle(cluster);
                compare(cluster, Request.get());
                compare(cluster, Request.set(plan.valueBytes()));
            }
            changes(cluster);
        }
    }

    private LoadResult measure(
            LocalCluster cluster, KeySpace keys, List<Request> requests, int connections, Duration length)
            throws IOException {
        var load = new LoadPlan(cluster.shares(keys), keys, requests, connections, 1, ++seed);
        return LoadGenerator.run(load, Duration.ZERO, length, LoadGenerator.WindowListener.NONE);
    }

    private LoadResult clean(LoadResult result) {
        if (!result.errors().isEmpty()) runner.fail("ERRORS: " + result.errors());
        return result;
    }

    private void fill(LocalCluster cluster, KeySpace keys) throws IOException {
        LoadResult result = clean(LoadGenerator.fill(
                cluster.shares(keys).getFirst(), keys, Request.set(plan.valueBytes()), CONNECTIONS, FILL_PIPELINE, 1));
        runner.progress(keys.count() + " keys " + keys.prefix() + " written, "
                + Figures.rate(result.operationsPerSecond()) + "/s");
    }

    // ---- Tables ----

    private void skew(LocalCluster cluster) throws IOException {
        cluster.call("TABLE CREATE salted salt=8");
        Request add = Request.of(ExpectedReply.SIMPLE_STRING, "COUNTER", "ADD", new Argument.Key(), 1);
        Duration length = plan.warmUp().plus(plan.window());
        clean(measure(cluster, new KeySpace("salted:", 1), List.of(add), CONNECTIONS, length));
        busiest("one hot counter, salt=8", cluster.parts("salted"), LocalCluster.Part::rate);
        cluster.call("TABLE CREATE timed partition=range buckets=8");
        fill(cluster, new KeySpace("timed:", Math.min(TIMED_KEYS, plan.keys())));
        busiest("keys in order, buckets=8", cluster.parts("timed"), LocalCluster.Part::keyCount);
        cluster.call("TABLE DROP timed FORCE");
    }

    private void busiest(String load, List<LocalCluster.Part> parts, ToLongFunction<LocalCluster.Part> writes) {
        Map<String, Long> byLeader = parts.stream()
                .collect(Collectors.groupingBy(LocalCluster.Part::leader, Collectors.summingLong(writes)));
        double percent = 100.0
                * (double) Collections.max(byLeader.values())
                / (double) parts.stream().mapToLong(writes).sum();
        runner.add("busiest node's share of the writes, " + load, percent, "%", Aim.atMost(50));
    }

    private void ranges(LocalCluster cluster) throws IOException, InterruptedException {
        if (!Contender.ETCD.isInstalled()) {
            runner.note("RANGE is left out, because etcd is not installed: " + Contender.ETCD.install());
            return;
        }
        var keys = new KeySpace("few:", Math.min(RANGE_KEYS_MAX, plan.keys()));
        cluster.call("TABLE CREATE few partition=range");
        fill(cluster, keys);
        var from = new Argument.Member("[few:", keys.count());
        Request range = Request.of(ExpectedReply.AGGREGATE, "RANGE", "few", from, "+", "LIMIT", 100, "WITHVALUES");
        var its = new Settings(
                runner.launcher(),
                3,
                0,
                keys.count(),
                plan.valueBytes(),
                runner.folder(),
                Optional.of(JavaClients.build(runner.launcher())),
                Optional.empty());
        try (JavaStore etcd = Launch.of(runner.folder(), launch -> EtcdNodes.start(launch, keys.prefix(), its))) {
            JavaClient client = etcd.clients().filled("etcd-range");
            compare(
                    "RANGE of 100 with values",
                    side(cluster, keys, range, RANGE_CONNECTIONS),
                    "etcd",
                    length -> client.measure(
                            false, RANGE_CONNECTIONS, Duration.ZERO, length, ++seed, new Gauge(etcd.servers())),
                    plan.warmUp().plus(plan.window()),
                    1);
        }
        cluster.call("TABLE DROP few FORCE");
    }

    private void compare(LocalCluster cluster, Request request) throws IOException, InterruptedException {
        compare(
                request.name() + " by range",
                side(cluster, ranged, request, CONNECTIONS),
                "quorate, by hash",
                side(cluster, hashed, request, CONNECTIONS),
                plan.warmUp().plus(plan.window()).dividedBy(2),
                0.8);
    }

    /// One side of a comparison.
    private interface Side {
        Sample measure(Duration length) throws IOException;
    }

    private Side side(LocalCluster cluster, KeySpace keys, Request request, int connections) {
        return length -> Sample.of(clean(measure(cluster, keys, List.of(request), connections, length))
                .operationsPerSecond());
    }

    private void compare(String row, Side own, String otherName, Side other, Duration warmUpOfEach, double least)
            throws IOException, InterruptedException {
        own.measure(warmUpOfEach);
        other.measure(warmUpOfEach);
        SequencedMap<String, Runner.Window> windows = new LinkedHashMap<>();
        windows.put(Reading.QUORATE, _ -> own.measure(plan.window()));
        windows.put(otherName, _ -> other.measure(plan.window()));
        runner.compare(row, plan.rounds(), windows, List.of(Aim.rate(otherName, least)));
    }

    // ---- Changes ----

    private void changes(LocalCluster cluster) throws IOException {
        long bytes = ranged.count() * plan.valueBytes();
        long smaller = Math.min(bytes / 8, 32 << 20);
        if (parts.contains("splits") || parts.contains("merges"))
            during(cluster, "splits", ranged, QUIET, List.of("TABLE ALTER ranged split-bytes=" + smaller));
        // Only cold ranges merge.
        var first = new KeySpace(ranged.prefix(), Math.max(1, ranged.count() / 10));
        if (parts.contains("merges"))
            during(cluster, "merges", first, COLD, List.of("TABLE ALTER ranged split-bytes=" + 8 * smaller));
        if (parts.contains("alter")) during(cluster, "ALTER n=2", hashed, QUIET, List.of("TABLE ALTER hashed n=2"));
        if (!parts.contains("nodes")) return;
        List<String> names = List.of(cluster.join(), cluster.join());
        during(
                cluster,
                "3 to 5 nodes",
                ranged,
                QUIET,
                names.stream().map(name -> "NODE ADD " + name).toList());
        during(
                cluster,
                "5 to 3 nodes",
                ranged,
                QUIET,
                names.stream().map(name -> "NODE REMOVE " + name).toList());
    }

    /// Reads and writes in equal parts, before a change and until it is over. Only the windows with a move count.
    private void during(LocalCluster cluster, String name, KeySpace keys, Duration quiet, List<String> requests)
            throws IOException {
        List<Request> mixed = List.of(Request.get(), Request.set(plan.valueBytes()));
        awaitIdle(cluster);
        clean(measure(cluster, keys, mixed, CONNECTIONS, plan.warmUp()));
        List<Double> before = new ArrayList<>();
        for (int i = 0; i < plan.rounds().unpaired(); i++)
            before.add(measure(cluster, keys, mixed, CONNECTIONS, plan.window()).operationsPerSecond());
        var change = new FutureTask<>(() -> {
            for (String request : requests) cluster.call(request);
            return requests;
        });
        Thread.ofPlatform().daemon().start(change);
        List<LoadResult> all = new ArrayList<>();
        List<LoadResult> busy = new ArrayList<>();
        int count = cluster.parts("ranged").size();
        for (Duration calm = Duration.ZERO;
                calm.compareTo(quiet) < 0
                        && plan.window().multipliedBy(busy.size()).compareTo(loadedMax) < 0; ) {
            all.add(measure(cluster, keys, mixed, CONNECTIONS, plan.window()));
            int now = cluster.parts("ranged").size();
            boolean isBusy =
                    busy.isEmpty() && quiet.equals(QUIET) || !change.isDone() || now != count || cluster.isMoving();
            count = now;
            if (isBusy) busy.add(all.getLast());
            calm = isBusy ? Duration.ZERO : calm.plus(plan.window());
        }
        awaitRest(cluster, change, quiet);
        count = cluster.parts("ranged").size();
        if (change.state() == Future.State.FAILED)
            throw new IOException(name + ": " + change.exceptionNow().getMessage(), change.exceptionNow());
        runner.note(name + ": measured for "
                + plan.window().multipliedBy(busy.size()).toSeconds() + " s, " + count + " ranges afterwards, "
                + Figures.rate(median(before)) + " requests a second before");
        report(
                name,
                all,
                busy.stream()
                                .mapToDouble(LoadResult::operationsPerSecond)
                                .average()
                                .orElse(Double.NaN)
                        / median(before));
    }

    private static void awaitRest(LocalCluster cluster, Future<?> change, Duration quiet) throws IOException {
        for (long calm = 0; calm < quiet.toSeconds(); calm = change.isDone() && !cluster.isMoving() ? calm + 1 : 0)
            Calm.sleep(Duration.ofSeconds(1));
    }

    /// Waits for the compactions that the last change has left behind: they would lower the figure before the next.
    private void awaitIdle(LocalCluster cluster) throws IOException {
        for (int calm = 0, seconds = 0; calm < QUIET.toSeconds() - 1; seconds++) {
            if (seconds == IDLE_SECONDS_MAX) {
                runner.note(
                        "the nodes are not idle after " + seconds + " s: the next figure before a change is too low");
                return;
            }
            Duration before = Calm.cpuTime(cluster.nodes());
            Calm.sleep(Duration.ofSeconds(1));
            calm = Calm.cpuTime(cluster.nodes()).minus(before).compareTo(IDLE_CPU) < 0 ? calm + 1 : 0;
        }
    }

    private void report(String name, List<LoadResult> windows, double share) {
        windows.stream()
                .filter(result -> !result.errors().isEmpty())
                .forEach(result -> runner.note(name + ": " + result.errors()));
        long failed = windows.stream()
                .mapToLong(result -> result.errorCount() + result.absent())
                .sum();
        double seconds = windows.stream()
                        .mapToDouble(result -> result.latency().maxMicros())
                        .max()
                        .orElseThrow()
                / 1e6;
        runner.add(name + ": failed requests", (double) failed, "", Aim.atMost(0));
        runner.add(name + ": throughput meanwhile", share, "x", Aim.atLeast(0.5));
        runner.add(name + ": longest request", seconds, "s", Aim.atMost(1));
    }
}
