package io.quorate.sim.cluster;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Connection;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.SlotMap;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Ack;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// A cluster whose nodes run the real commands on real shards, and whose leaders are named by a [SimAuthority].
///
/// At the end the rows of all replicas must be what the log says.
final class CommandCluster implements ClusterRun.Scenario<CommandProcess> {
    /// Longest time until the cluster serves, and answers a request, after the last fault: a majority may first need a
    /// snapshot of large collections, in small pieces.
    private static final long RECOVERY_NANOS_MAX = 90_000_000_000L;
    /// Longest time after that until the rows of the slowest replica are what the log says.
    private static final long CATCH_UP_NANOS_MAX = 120_000_000_000L;
    /// Time between two comparisons of all rows, each of which replays all logs.
    private static final long COMPARE_NANOS = 500_000_000;
    /// Time in which all messages arrive, all writes are synced, requests that clients gave up end, and keys expire.
    private static final long SETTLE_NANOS = 8_000_000_000L;
    private static final int DRIFT_PPM_MAX = 500;
    /// Small enough that keys still expire.
    private static final long WALL_OFF_NANOS_MAX = 5_000_000_000L;

    private final ClusterRun<CommandProcess> run;
    private final Chance chance;
    private final Fleet<CommandProcess> fleet;
    private final Partitioning partitioning;
    private final SimAuthority<CommandProcess> authority;
    private final CommandClients clients;
    private final NearCaches caches;
    private final Deliveries deliveries;
    private final QueueWorkers workers;
    private final LeavingWorkers leavers;
    private final List<NodeId> members;

    CommandCluster(ClusterRun<CommandProcess> run, Rules rules) {
        this.run = run;
        chance = run.chance();
        fleet = run.fleet();
        int nodeCount = Draws.nodeCount(chance);
        int replicaCount = nodeCount == 5 && chance.oneIn(2) ? 5 : 3;
        partitioning = new Partitioning(chance.oneOf(List.of(1, 2, 4)));
        Connection.Kind kind = chance.oneIn(2) ? Connection.Kind.PLAIN : Connection.Kind.DIRECT;
        var map = new OneTable(partitioning, chance.oneIn(5) ? Ack.ALL : Ack.MAJORITY);
        members = LongStream.rangeClosed(1, nodeCount).mapToObj(NodeId::new).toList();
        for (NodeId id : members) fleet.add(node(id, map, rules));
        authority = new SimAuthority<>(run, partitioning.count(), replicaCount);
        clients = new CommandClients(run, partitioning, kind);
        caches = new NearCaches(run, partitioning);
        deliveries = new Deliveries(run, partitioning);
        workers = new QueueWorkers(run, partitioning);
        leavers = new LeavingWorkers(run, partitioning);
    }

    private SimNode<CommandProcess> node(NodeId id, SlotMap map, Rules rules) {
        Chance its = chance.split();
        var clocks = new SimClocks(run.time(), its.split(), DRIFT_PPM_MAX, WALL_OFF_NANOS_MAX);
        CommandProcess.Settings settings = settings(its, map, rules);
        return new SimNode<>(
                id,
                run.time(),
                () -> Machine.empty(run.time(), its, run.trace(), rules, clocks),
                SimNode.Program.of(
                        (self, life, machine) -> new CommandProcess(self, life, machine, settings, its.split(), run),
                        this::ended));
    }

    private void ended(CommandProcess process) {
        if (process.isReceiving()) run.count("snapshot interrupted by a crash of the receiver");
        clients.ended(process);
        caches.ended(process);
        workers.ended(process);
    }

    private CommandProcess.Settings settings(Chance chance, SlotMap map, Rules rules) {
        CommitLogConfig log = Draws.log(chance);
        var shard = new ShardConfig(
                ShardConfig.Durability.FSYNC,
                chance.oneOf(List.of(0L, 2_000L, 10_000_000L)),
                chance.oneOf(List.of(20_000L, 10_000_000L)),
                4L * log.segmentBytes(),
                Duration.ofSeconds(1));
        return new CommandProcess.Settings(
                members,
                log,
                Draws.limits(chance),
                chance.oneOf(List.of(1_000L, 10_000L, 4L * log.segmentBytes())),
                new CommandLimits(1 << 20, 1_000, 1 << 20),
                shard,
                partitioning,
                map,
                new RouteConfig(
                        Duration.ofMillis(chance.between(100, 3_000)),
                        Duration.ofMillis(chance.between(300, 3_000)),
                        Duration.ofSeconds(60),
                        Duration.ofMillis(chance.between(50, 1_000)),
                        chance.oneOf(List.of(20_000L, 256L << 20)),
                        chance.oneOf(List.of(1_000L, 64L << 20))),
                rules);
    }

    // ---- The storm ----

    @Override
    public void begin() {
        authority.begin();
        clients.act(1_000_000_000);
        caches.begin();
        deliveries.act();
        workers.begin();
        leavers.begin();
        trouble();
    }

    @Override
    public long operationCount() {
        return clients.operationCount();
    }

    /// Faults of clocks and stores.
    private void trouble() {
        if (!run.isOpen()) return;
        SimNode<CommandProcess> node = chance.oneOf(fleet.nodes());
        SimStore store = node.machine().store();
        switch (chance.below(6)) {
            case 0, 1 -> {
                run.count("a wall clock jumps");
                node.clocks().setWall();
            }
            case 2 -> store.failNext();
            case 3 -> {
                store.setFull(true);
                run.after(chance.between(100_000_000, 5_000_000_000L), () -> store.setFull(false));
            }
            default -> {}
        }
        run.after(chance.between(100_000_000, 3_000_000_000L), this::trouble);
    }

    // ---- The calm ----

    @Override
    public void calm() {
        authority.calm();
    }

    @Override
    public long recoveryNanosMax() {
        return RECOVERY_NANOS_MAX;
    }

    @Override
    public boolean isServing() {
        return authority.isServing();
    }

    @Override
    public void check() {
        run.runUntil(run.nowNanos() + SETTLE_NANOS);
        clients.readAll(partition -> authority.current(partition).leader().node(), RECOVERY_NANOS_MAX);
        run.runUntil(run.nowNanos() + SETTLE_NANOS);
        boolean _ = run.await(() -> workers.unanswered().isEmpty(), RECOVERY_NANOS_MAX, COMPARE_NANOS);
        workers.unanswered().ifPresent(run::violate);
        // A key that expires just now may still exist on some nodes, and its elements are deleted after it.
        boolean _ = run.await(() -> difference().isEmpty(), CATCH_UP_NANOS_MAX, COMPARE_NANOS);
        difference().ifPresent(run::violate);
        for (SimNode<CommandProcess> node : fleet.nodes()) {
            node.machine().store().miscount().ifPresent(run::violate);
        }
    }

    /// The first replica whose rows are not what its log says, or row that belongs to no key; empty if there is none.
    private Optional<String> difference() {
        for (int i = 0; i < partitioning.count(); i++) {
            var replayed = new ReplayedRows(run.truth(i).committedEntries());
            Optional<RowKey> leftover = replayed.leftover();
            if (leftover.isPresent()) {
                return Optional.of(
                        "partition " + i + ": the row " + leftover.get() + " belongs to no key, and is not swept");
            }
            for (SimNode<CommandProcess> node : fleet.nodes()) {
                if (!authority.isMember(node.id(), i)) continue;
                Optional<String> difference = replayed.difference(node.machine().store(), i);
                if (difference.isEmpty()) continue;
                return Optional.of(
                        "L5: partition " + i + " of " + node.id() + " differs from the log: " + difference.get());
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> verdict() {
        return clients.verdict();
    }

    // ---- The nodes ----

    @Override
    public void started(SimNode<CommandProcess> node) {
        node.machine().store().miscount().ifPresent(run::violate);
        authority.started(node.id());
        caches.tellLeaders();
    }

    @Override
    public void serving(int partition, Assignment assignment) {
        clients.served(
                partition, assignment.epoch(), authority.current(partition).epoch());
        authority.serving(partition, assignment);
        caches.ledBy(partition, assignment);
    }

    /// Half of the time nobody writes during the snapshot, so that no later entry tells the receiver the time.
    @Override
    public void snapshotBegins(int partition) {
        if (!run.isOpen() || chance.oneIn(2)) return;
        run.count("nobody writes while a snapshot comes");
        clients.restUntil(partition, run.nowNanos() + chance.between(200_000_000, 3_000_000_000L));
    }

    /// The receiver knows the time from the snapshot only. Often it leads next, with a clock that is far behind.
    @Override
    public void switchedIn(int partition, NodeId node) {
        if (!run.isOpen()) return;
        run.after(chance.between(0, 20_000_000), () -> {
            if (!authority.current(partition).replicas().contains(node) || !fleet.isUp(node)) return;
            run.count("a node with a slow clock leads after a snapshot");
            fleet.find(node).ifPresent(its -> its.clocks().setBack());
            authority.usurp(partition, node);
        });
    }

    // ---- Requests during a fault ----

    @Override
    public void rush() {
        clients.act(10_000_000);
    }

    @Override
    public Optional<SimNode<CommandProcess>> usurp() {
        int partition = chance.below(partitioning.count());
        return authority.unseat(partition, rivals -> () -> clients.askBoth(partition, rivals));
    }
}
