package io.quorate.sim.cluster.node;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.control.Unfinished;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /// The store's entry for the unneeded part of the commit log, which is no partition.
    private static final int RECYCLING = -1;

    private final ClusterRun<NodeProcess> run;
    private final Rules rules;
    private final Partitioning partitioning;
    private final Clocks clocks;
    private final RouteConfig route;
    private final Function<Chance, NodeConfig> configs;
    private final ControlPlaneView<NodeProcess> view;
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
        view = new ControlPlaneView<>(run.fleet());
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
    public long operationCount() {
        return workloads.stream().mapToLong(ClusterWorkload::operationCount).sum();
    }

    @Override
    public void rush() {
        workloads.forEach(ClusterWorkload::rush);
    }

    @Override
    public Optional<SimNode<NodeProcess>> usurp() {
        return view.usurp(run.trace());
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
        return view.isServing();
    }

    @Override
    public void check() {
        for (ClusterWorkload workload : workloads) if (run.isClean()) workload.check();
    }

    @Override
    public Optional<String> verdict() {
        return Optional.empty(); // the checks have judged
    }

    /// The unfinished work of whole nodes.
    public static Unfinished<NodeProcess> unfinished(Fleet<NodeProcess> fleet) {
        return new Unfinished<>(
                fleet,
                new ControlPlaneView<>(fleet),
                node -> node.machine().stores().stream()
                        .flatMap(NodeCluster::partitionsIn)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /// A dismissed leaderless copy drops its cells, and keeps its mark.
    static Stream<Integer> partitionsIn(SimStore store) {
        return store.partitions().stream()
                .filter(code -> code != RECYCLING)
                .filter(code -> code <= 0
                        || !PartitionId.of(code).isLeaderless()
                        || store.rows(code).keySet().stream().anyMatch(row -> row.kind() == CellRow.SPACE));
    }

    /// True if the creation of a table is complete. Until then a node that is behind serves its keys in `default`.
    public static boolean isOpen(Fleet<NodeProcess> fleet, String table) {
        return new ControlPlaneView<>(fleet)
                .newest()
                .tables()
                .find(table)
                .filter(entry -> entry.phase() == TableEntry.Phase.OPEN)
                .isPresent();
    }
}
