package io.quorate.sim.cluster.node;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// A cluster of whole nodes with the real control plane, and the workloads that run on it.

public final class NodeCluster implements ClusterRun.Scenario<NodeProcess> {
    /// The clocks of all nodes.
    ///
    /// @param wallOffNanosMax largest error of a wall clock after it was set
    /// @param isSteady see [NodeProcess.Settings]
    public record Clocks(long wallOffNanosMax, boolean isSteady, LeaseTerms leases) {
        /// Clocks that are wrong by up to an hour, and whose jumps all reach the partitions.
        public static final Clocks WRONG = new Clocks(Draws.WALL_OFF_NANOS_MAX, false, LeaseTerms.NONE);
    }

    /// Time in which a cluster forms, and most workloads create their tables.
    private static final long HEAD_START_NANOS = 4_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Rules rules;
    private final Partitioning partitioning;
    private final Clocks clocks;
    private final RouteConfig route;
    private final Function<Chance, NodeConfig> configs;
    private final List<ClusterWorkload> workloads = new ArrayList<>();
    private Predicate<SimNode<NodeProcess>> isGone = _ -> false;
    private long lastId;

    /// A cluster of any size, with wrong clocks.
    public NodeCluster(ClusterRun<NodeProcess> run, Rules rules) {
        this(
                run,
                rules,
                Draws.founding(
                        run.chance(),
                        Draws.nodeCount(run.chance()),
                        run.chance().oneOf(List.of(2, 4))),
                Clocks.WRONG);
    }

    public NodeCluster(ClusterRun<NodeProcess> run, Rules rules, Change.Formed founding, Clocks clocks) {
        this(run, rules, founding, clocks, RouteConfig.DEFAULT);
    }

    public NodeCluster(
            ClusterRun<NodeProcess> run, Rules rules, Change.Formed founding, Clocks clocks, RouteConfig route) {
        this(run, rules, founding, clocks, route, chance -> Draws.node(chance, clocks.leases()));
    }

    /// @param configs gives the configuration of each node
    public NodeCluster(
            ClusterRun<NodeProcess> run,
            Rules rules,
            Change.Formed founding,
            Clocks clocks,
            RouteConfig route,
            Function<Chance, NodeConfig> configs) {
        this.configs = configs;
        this.run = run;
        this.route = route;
        this.rules = rules;
        this.clocks = clocks;
        partitioning = new Partitioning(founding.partitionCount());
        KeptCopies.watch(run);
        // A program without shards may have founded the cluster.
        if (founding.founders().stream().anyMatch(its -> its.description().isOutdated())) run.useShards(1, 1);
        run.drawShards(rules);
        var formed = new Change.Formed(
                founding.clusterId(),
                founding.partitionCount(),
                founding.founders().stream()
                        .map(its -> its.running(run.shardCount()))
                        .toList(),
                founding.table(),
                founding.others(),
                founding.replicas(),
                founding.policy());
        formed.founders().forEach(_ -> add(new NodeProcess.Control.Real(Optional.of(formed), List.of())));
    }

    /// Adds a workload. Workloads begin, and are checked, in this order.
    public NodeCluster with(ClusterWorkload workload) {
        workloads.add(workload);
        return this;
    }

    /// Lets the cluster form before the workloads that are added next begin, and before the first fault.
    public NodeCluster withHeadStart() {
        return with(() -> run.runUntil(HEAD_START_NANOS));
    }

    /// Sets the judgement on whether a node never starts again.
    public void goneIf(Predicate<SimNode<NodeProcess>> judge) {
        isGone = judge;
    }

    /// Starts a node with an empty folder, which asks to join.
    public NodeId join() {
        SimNode<NodeProcess> node =
                add(new NodeProcess.Control.Real(Optional.empty(), run.fleet().ids()));
        run.start(node);
        return node.id();
    }

    private SimNode<NodeProcess> add(NodeProcess.Control control) {
        Chance its = run.chance().split();
        var settings =
                new NodeProcess.Settings(control, partitioning, configs.apply(its), route, clocks.isSteady(), rules);
        var machineClocks = new SimClocks(run.time(), its.split(), Draws.DRIFT_PPM_MAX, clocks.wallOffNanosMax());
        SimNode<NodeProcess> node = NodeProcess.node(run, new NodeId(++lastId), settings, machineClocks, its);
        run.fleet().add(node);
        return node;
    }

    @Override
    public void begin() {
        workloads.forEach(ClusterWorkload::begin);
    }

    @Override
    public void rush() {
        workloads.forEach(ClusterWorkload::rush);
    }

    /// Cuts off the leader of `system`, which nobody can unseat from outside: the other nodes elect another one.
    @Override
    public Optional<SimNode<NodeProcess>> usurp() {
        Optional<SimNode<NodeProcess>> controller = controller(run);
        controller.ifPresent(node -> {
            run.count("the leader of system is cut off");
            run.fleet().cutOff(node.id(), true, true);
        });
        return controller;
    }

    @Override
    public boolean isGone(SimNode<NodeProcess> node) {
        return isGone.test(node);
    }

    @Override
    public long recoveryNanosMax() {
        return ClusterWorkload.PATIENCE_NANOS;
    }

    @Override
    public boolean isServing() {
        return isServing(run);
    }

    @Override
    public void check() {
        for (ClusterWorkload workload : workloads) if (run.isClean()) workload.check();
    }

    /// True if the creation of a table is complete. Until then a node that is behind serves its keys in `default`.
    public static boolean isOpen(ClusterRun<NodeProcess> run, String table) {
        return run.metadata()
                .tables()
                .find(table)
                .filter(entry -> entry.phase() == TableEntry.Phase.OPEN)
                .isPresent();
    }

    /// True if every partition has a leader that serves.
    public static boolean isServing(ClusterRun<NodeProcess> run) {
        Metadata newest = run.metadata();
        Map<Integer, PartitionState> partitions = new TreeMap<>();
        newest.placements().forEach((id, state) -> partitions.put(id.code(), state));
        return newest.index() > 0
                && partitions.entrySet().stream().allMatch(entry -> isServing(run, entry.getKey(), entry.getValue()));
    }

    private static boolean isServing(ClusterRun<NodeProcess> run, int partition, PartitionState state) {
        return state.leader()
                .map(ProcessId::node)
                .flatMap(run.fleet()::process)
                .filter(process -> process.isServing(partition, state.epoch()))
                .isPresent();
    }

    /// The node that leads `system`, or believes so; empty if there is none.
    public static Optional<SimNode<NodeProcess>> controller(ClusterRun<NodeProcess> run) {
        return run.fleet().nodes().stream()
                .filter(node ->
                        node.process().filter(it -> it.systemReign() > 0).isPresent())
                .findFirst();
    }
}
