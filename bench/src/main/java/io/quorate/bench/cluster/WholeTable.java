package io.quorate.bench.cluster;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Argument;
import io.quorate.bench.load.ExpectedReply;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;

/// Measures a cluster with default settings, whose table is whole, on the plain port of its leader. The cluster moves
/// that leader to the node of its clients by itself.
final class WholeTable {
    private static final String REDIS = "redis 1+2, always";
    private static final String STANDALONE = "quorate, standalone";
    private static final String LEASED = "leased";
    private static final int CONNECTIONS = 20;
    private static final int PIPELINE = 16;
    private static final Duration REDIS_WARM_UP = Duration.ofSeconds(1);

    /// A store in a row.
    ///
    /// @param entry the one of its servers that gets the requests
    private record Side(String title, List<ServerProcess> servers, ServerProcess entry) {}

    private final Runner runner;
    private final Plan plan;
    private final Side own;
    private final Side peer;
    private final KeySpace keys;
    private final Request set;
    private final Request add;

    private WholeTable(Runner runner, Plan plan, LocalCluster cluster, Side peer) throws IOException {
        this.runner = runner;
        this.plan = plan;
        this.peer = peer;
        String leader = cluster.parts("default").getFirst().leader();
        own = new Side(Reading.QUORATE, cluster.nodes(), cluster.node(Integer.parseInt(leader.substring(1))));
        keys = KeySpace.of(plan.keys());
        set = Request.set(plan.valueBytes());
        var score = new Argument.Member("", plan.keys());
        add = Request.of(ExpectedReply.INTEGER, "ZADD", "scores", score, new Argument.Key());
        fill(keys);
    }

    /// Three nodes beside Redis with two replicas.
    static void besideRedis(Runner runner, Plan plan, Settings settings) throws IOException, InterruptedException {
        List<ServerProcess> redis = RedisNodes.replicated(ServerCommand.REDIS, settings.folder());
        try (var cluster = start(settings, LocalCluster.NODES)) {
            var rows = new WholeTable(runner, plan, cluster, new Side(REDIS, redis, redis.getFirst()));
            cluster.call("TABLE CREATE " + LEASED + " reads=lease");
            rows.compareWithRedis();
        } finally {
            for (ServerProcess server : redis) server.close();
        }
    }

    /// A cluster of one member beside a standalone node.
    static void besideStandalone(Runner runner, Plan plan, Settings settings) throws IOException, InterruptedException {
        try (var node = ServerProcess.start(
                        ServerCommand.quorate(settings.launcher()), Durability.FSYNC, settings.folder());
                var cluster = start(settings, 1)) {
            var rows = new WholeTable(runner, plan, cluster, new Side(STANDALONE, List.of(node), node));
            for (Request request : List.of(Request.get(), rows.set, rows.add))
                rows.comparePipelines("one member: ", request, 0.9, 1);
        }
    }

    private static LocalCluster start(Settings settings, int nodes) throws IOException {
        return new LocalCluster(settings.launcher(), settings.folder(), Collections.nCopies(nodes, List.of()));
    }

    private void compareWithRedis() throws IOException, InterruptedException {
        var leased = new KeySpace(LEASED + ":", plan.keys());
        fill(leased);
        Request get = Request.get();
        comparePipelines("whole: ", get, 0.6, 0.9);
        compare("whole: GET 1", side -> load(side, keys, get, 1, 1), 0.3, 0.4);
        compare("whole: GET 1, reads=lease", side -> load(side, leased, get, 1, 1), 0.7, 1);
        Request awaited = set.andWaitForSyncs();
        compare(
                "whole: SET 64, Redis with WAITAOF 1 1",
                side -> load(side, keys, side.equals(own) ? set : awaited, 64, 1),
                1.2,
                2);
        comparePipelines("whole: ", add, 0.5, 0.9);
    }

    private void fill(KeySpace some) throws IOException {
        for (Side side : List.of(own, peer))
            LoadGenerator.fillByMset(side.entry.address(), some, plan.valueBytes(), CONNECTIONS);
    }

    private static LoadPlan load(Side side, KeySpace some, Request request, int connections, int pipeline) {
        return new LoadPlan(
                List.of(Share.all(side.entry.address(), some)), some, List.of(request), connections, pipeline, 0);
    }

    private void comparePipelines(String prefix, Request request, double must, double aim)
            throws IOException, InterruptedException {
        String row = prefix + request.name() + " " + CONNECTIONS + " pipeline " + PIPELINE;
        compare(row, side -> load(side, keys, request, CONNECTIONS, PIPELINE), must, aim);
    }

    private void compare(String row, Function<Side, LoadPlan> loads, double must, double aim)
            throws IOException, InterruptedException {
        SequencedMap<String, Runner.Window> windows = new LinkedHashMap<>();
        for (Side side : List.of(own, peer)) {
            LoadPlan load = loads.apply(side);
            if (!plan.warmUp().isZero())
                measure(side, load.withSeed(-1), side.title.equals(REDIS) ? REDIS_WARM_UP : plan.warmUp());
            windows.put(side.title, round -> {
                Calm.await((side.equals(own) ? peer : own).servers);
                return measure(side, load.withSeed(round), plan.window());
            });
        }
        runner.compare(
                row,
                plan.rounds(),
                windows,
                List.of(Aim.rate(peer.title, must), Aim.rate(peer.title, aim).notBinding()));
    }

    private static Sample measure(Side side, LoadPlan load, Duration window) throws IOException {
        var gauge = new Gauge(side.servers);
        return gauge.sample(LoadGenerator.run(load, Duration.ZERO, window, gauge));
    }
}
