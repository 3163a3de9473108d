package io.quorate.sim.cluster.log;

import io.quorate.core.control.Change;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.check.EstablishedSets;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.control.GovernedProcess;
import io.quorate.sim.cluster.control.Unfinished;
import io.quorate.sim.cluster.fault.Operator;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimFolder;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A cluster with its real control plane and with registers above the logs of its partitions. The control plane elects
/// its leader, detects failures, hands out epochs and moves replicas, while nodes fail, join and leave.
final class ControlledCluster implements ClusterRun.Scenario<ControlledProcess> {
    /// By then the controller's timeout for leaders that do not serve has doubled five times at most.
    private static final long RECOVERY_NANOS_MAX = 90_000_000_000L;
    /// Time in which all messages arrive and all writes are synced.
    private static final long SETTLE_NANOS = 10_000_000_000L;
    /// Longest time until all replica sets are as they should be, changed one after the other, and every node has
    /// dropped the replicas that moved away.
    private static final long UPKEEP_NANOS_MAX = 240_000_000_000L;
    /// Time between two checks of the logs of `system`.
    private static final long LOOK_NANOS = 20_000_000;

    private final ClusterRun<ControlledProcess> run;
    private final Chance chance;
    private final Fleet<ControlledProcess> fleet;
    private final Rules rules;
    private final LeaseTerms leaseTerms;
    private final int partitionCount;
    private final ControlPlaneView<ControlledProcess> view;
    private final Unfinished<ControlledProcess> unfinished;
    private final RegisterClients<ControlledProcess> clients;
    private final Operator<ControlledProcess> operator;
    private final InterruptedMoves moves;
    private final EstablishedSets establishedSets;
    /// The newest epoch in which a process was seen to lead `system`.
    private long controllerEpoch;

    ControlledCluster(ClusterRun<ControlledProcess> run, Rules rules) {
        this.run = run;
        this.rules = rules;
        chance = run.chance();
        fleet = run.fleet();
        view = new ControlPlaneView<>(fleet);
        unfinished = new Unfinished<>(fleet, view, ControlledCluster::kept);
        partitionCount = chance.oneOf(List.of(1, 2, 4));
        leaseTerms = chance.oneIn(2)
                ? LeaseTerms.NONE
                : new LeaseTerms(chance.between(50_000_000, 300_000_000), Draws.DRIFT_PPM_MAX);
        Change.Formed founding = Draws.founding(chance, Draws.nodeCount(chance), partitionCount);
        List<NodeId> founders = founding.founders().stream()
                .map(founder -> founder.process().node())
                .toList();
        boolean isFormed = !chance.oneIn(4);
        for (NodeId node : founders) {
            add(
                    node,
                    isFormed
                            ? SimFolder.founder(node, founding)
                            : SimFolder.empty(node, founders, new Partitioning(partitionCount)));
        }
        clients = new RegisterClients<>(run, partitionCount);
        operator = new Operator<>(run, view, this::join, rules, true);
        moves = new InterruptedMoves(run, view, operator, unfinished);
        establishedSets = new EstablishedSets(id -> run.oracle(id.code()).committedEpoch());
    }

    private SimNode<ControlledProcess> add(NodeId id, SimFolder folder) {
        Chance its = chance.split();
        var settings = new ControlledProcess.Settings(
                folder,
                Draws.node(its, leaseTerms),
                Draws.log(its),
                its.between(100_000_000, its.oneIn(2) ? 500_000_000 : 10_000_000_000L),
                rules);
        var node = ControlledProcess.node(id, settings, run.time(), its, run.trace(), run, this::ended);
        fleet.add(node);
        return node;
    }

    // ---- The storm ----

    @Override
    public void begin() {
        run.after(LOOK_NANOS, this::judgeSystem);
        clients.begin();
        operator.begin();
    }

    @Override
    public long operationCount() {
        return clients.workload().operationCount();
    }

    private void judgeSystem() {
        fleet.processes().forEach(ControlledProcess::judgeSystem);
        watchController();
        moves.look();
        establishedSets.look(view.newest()).ifPresent(run::violate);
        run.after(LOOK_NANOS, this::judgeSystem);
    }

    /// Counts controllers that end in the middle of a replica-set change.
    private void watchController() {
        long newest =
                fleet.processes().mapToLong(GovernedProcess::systemReign).max().orElse(0);
        if (newest <= controllerEpoch) return;
        controllerEpoch = newest;
        view.newest().placements().forEach((_, state) -> countChange(state, "a controller goes"));
    }

    private void ended(ControlledProcess process) {
        view.newest().placements().forEach((_, state) -> {
            if (state.leader().filter(process.self()::equals).isPresent()) countChange(state, "a leader goes down");
        });
    }

    private void countChange(PartitionState state, String what) {
        if (state.learner().isPresent()) run.count(what + " while a learner catches up");
        if (state.contender().isPresent()) run.count(what + " while a replica set is tried");
    }

    // ---- The calm ----

    @Override
    public long recoveryNanosMax() {
        return RECOVERY_NANOS_MAX;
    }

    @Override
    public boolean isServing() {
        return view.isServing();
    }

    @Override
    public void check() {
        clients.readAll(RECOVERY_NANOS_MAX);
        unfinished.await(run, UPKEEP_NANOS_MAX);
        moves.run(UPKEEP_NANOS_MAX);
        // The controller's latest decisions may still be on their way to some nodes.
        boolean _ = run.await(this::isAtRest, SETTLE_NANOS);
        if (!run.isClean()) return;
        Metadata newest = view.newest();
        members().forEach(process -> {
            Metadata known = process.node().metadata();
            if (known.equals(newest)) return;
            run.violate(process.self().node() + " has the metadata up to " + known.index() + " of " + newest.index());
        });
        for (int i = 0; i < partitionCount; i++) {
            clients.check(i, oracle(i), state(newest, i).current()::contains);
        }
    }

    /// The partitions of which a node's disk has a state, or part of a snapshot.
    private static SortedSet<Integer> kept(SimNode<ControlledProcess> node) {
        SortedSet<Integer> kept = new TreeSet<>();
        for (int partition : node.machine().states().partitions()) {
            kept.add(OneTable.id(partition).code());
        }
        return kept;
    }

    /// True if all nodes are up and have all metadata and all committed entries.
    private boolean isAtRest() {
        if (!fleet.nodes().stream().allMatch(node -> node.isUp() || isGone(node))) return false;
        Metadata newest = view.newest();
        return members().allMatch(process -> {
            if (!process.node().metadata().equals(newest)) return false;
            for (int i = 0; i < partitionCount; i++) {
                if (!state(newest, i).current().contains(process.self().node())) continue;
                long committed = process.find(i)
                        .map(replica -> replica.replica().log().committed())
                        .orElse(0L);
                if (committed != oracle(i).committedCount()) return false;
            }
            return true;
        });
    }

    /// The running processes of nodes that are members of the cluster.
    private Stream<ControlledProcess> members() {
        Metadata newest = view.newest();
        return fleet.processes()
                .filter(process -> newest.members().isPresent(process.self().node()));
    }

    private LogOracle oracle(int partition) {
        return run.oracle(OneTable.id(partition).code());
    }

    private static PartitionState state(Metadata metadata, int partition) {
        return metadata.placements().find(OneTable.id(partition)).orElseThrow();
    }

    @Override
    public Optional<String> verdict() {
        return clients.verdict();
    }

    // ---- Callbacks of the operator ----

    @Override
    public boolean isGone(SimNode<ControlledProcess> node) {
        return operator.isGone(node);
    }

    private NodeId join() {
        var id = new NodeId(fleet.nodes().size() + 1L);
        run.start(add(id, SimFolder.joining(id, fleet.ids())));
        return id;
    }

    // ---- Faults ----

    @Override
    public void rush() {
        clients.rush();
    }

    @Override
    public Optional<SimNode<ControlledProcess>> usurp() {
        return view.usurp(run.trace());
    }

    @Override
    public void outliveLease() {
        Optional<SimNode<ControlledProcess>> _ = usurp();
    }
}
