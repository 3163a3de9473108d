package io.quorate.sim.cluster.commands;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Ack;
import io.quorate.sim.cluster.check.ReplayedRows;
import io.quorate.sim.cluster.control.SimAuthority;
import io.quorate.sim.cluster.fault.StoreFaults;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Waiters;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// A cluster of whole nodes whose leaders are named by a [SimAuthority].
///
/// At the end the rows of all replicas must be what the log says.
final class CommandCluster implements ClusterRun.Scenario<NodeProcess> {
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

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Fleet<NodeProcess> fleet;
    private final Partitioning partitioning;
    private final SimAuthority<NodeProcess> authority;
    private final CommandClients clients;
    private final NearCaches caches;
    private final Deliveries deliveries;
    private final QueueWorkers workers;
    private final Waiters waiters;
    private final LeavingWorkers leavers;
    private final List<NodeId> members;

    CommandCluster(ClusterRun<NodeProcess> run, Rules rules) {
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
        clients = new CommandClients(run, partitioning, kind, 0);
        caches = new NearCaches(run, partitioning);
        deliveries = new Deliveries(run, partitioning);
        workers = new QueueWorkers(run, partitioning);
        waiters = new Waiters(run);
        leavers = new LeavingWorkers(run, partitioning);
        run.onEnd(process -> {
            if (process.isReceiving()) run.count("snapshot interrupted by a crash of the receiver");
        });
    }

    private SimNode<NodeProcess> node(NodeId id, SlotMap map, Rules rules) {
        Chance its = chance.split();
        var clocks = new SimClocks(run.time(), its.split(), DRIFT_PPM_MAX, WALL_OFF_NANOS_MAX);
        var settings = new NodeProcess.Settings(
                new NodeProcess.Control.Simulated(map, members),
                partitioning,
                Draws.idleNode(its, QuorumConfig.DEFAULT),
                Draws.route(its),
                false,
                rules);
        return NodeProcess.node(run, id, settings, clocks, its);
    }

    // ---- The storm ----

    @Override
    public void begin() {
        authority.begin();
        clients.act(1_000_000_000);
        caches.begin();
        deliveries.begin();
        workers.begin();
        waiters.begin();
        leavers.begin();
        new StoreFaults(run).begin();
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
        run.pass(SETTLE_NANOS);
        clients.readAll(partition -> authority.current(partition).leader().node(), RECOVERY_NANOS_MAX);
        run.pass(SETTLE_NANOS);
        workers.check();
        waiters.check();
        // A key that expires just now may still exist on some nodes, and its elements are deleted after it.
        boolean _ = run.await(() -> difference().isEmpty(), CATCH_UP_NANOS_MAX, COMPARE_NANOS);
        difference().ifPresent(run::violate);
        for (SimNode<NodeProcess> node : fleet.nodes()) {
            node.machine().store().miscount().ifPresent(run::violate);
        }
        new ForwardingCheck(run, partitioning).check();
    }

    /// The first replica whose rows are not what its log says, or row that belongs to no key; empty if there is none.
    private Optional<String> difference() {
        for (int i = 0; i < partitioning.count(); i++) {
            var replayed = new ReplayedRows(run.oracle(OneTable.id(i).code()).committedEntries());
            Optional<RowKey> leftover = replayed.leftover();
            if (leftover.isPresent()) {
                return Optional.of(
                        "partition " + i + ": the row " + leftover.get() + " belongs to no key, and is not swept");
            }
            for (SimNode<NodeProcess> node : fleet.nodes()) {
                if (!authority.isMember(node.id(), i)) continue;
                Optional<String> difference = replayed.difference(
                        node.machine().store(), OneTable.id(i).code());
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
    public void started(SimNode<NodeProcess> node) {
        node.machine().store().miscount().ifPresent(run::violate);
        authority.started(node.id());
        caches.tellLeaders();
    }

    @Override
    public void serving(int code, Assignment assignment) {
        int partition = PartitionId.of(code).number();
        clients.served(
                partition, assignment.epoch(), authority.current(partition).epoch());
        authority.serving(partition, assignment);
        caches.ledBy(partition, assignment);
    }

    /// Half of the time nobody writes during the snapshot, so that no later entry tells the receiver the time.
    @Override
    public void snapshotBegins(int code) {
        int partition = PartitionId.of(code).number();
        if (!run.isOpen() || chance.oneIn(2)) return;
        run.count("nobody writes while a snapshot comes");
        clients.restUntil(partition, run.nowNanos() + chance.between(200_000_000, 3_000_000_000L));
    }

    /// The receiver knows the time from the snapshot only. Often it leads next, with a clock that is far behind.
    @Override
    public void switchedIn(int code, NodeId node) {
        int partition = PartitionId.of(code).number();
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
    public Optional<SimNode<NodeProcess>> usurp() {
        int partition = chance.below(partitioning.count());
        return authority.unseat(partition, rivals -> () -> clients.askBoth(partition, rivals));
    }
}
