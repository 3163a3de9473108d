package io.quorate.sim.cluster.quorum;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.quorum.Seats;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Durability;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import io.quorate.core.table.Zones;
import io.quorate.sim.cluster.fault.SlowRounds;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.fault.QuorumAudit;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// A cluster with one table without leaders, whose replicas are the real ones.
///
/// Every replica takes operations all the time. At the end all replicas must become equal by themselves, and hold what
/// the answers to clients have promised.
public final class QuorumCluster implements ClusterRun.Scenario<QuorumProcess> {
    private static final int NODES_MAX = 7;
    private static final int CLIENTS_MAX = 8;
    private static final int DRIFT_PPM_MAX = 500;
    /// Most clocks are nearly right, some are minutes off.
    private static final List<Long> WALL_OFF_NANOS = List.of(0L, 20_000_000L, 5_000_000_000L, 600_000_000_000L);

    private static final long THINK_NANOS_MAX = 200_000_000;
    /// Time after which a client gives an operation up.
    private static final long PATIENCE_NANOS = 5_000_000_000L;
    /// Longest time until replicas are equal after the last fault and the last operation.
    private static final long CONVERGE_NANOS_MAX = 120_000_000_000L;

    private static final long COMPARE_NANOS = 500_000_000;
    private static final long SETTLE_NANOS = 2_000_000_000;

    /// Every second process of a whole node needs some seconds to fill a replica.
    private static final long SLOW_BYTES_A_SECOND = 50;

    private final ClusterRun<QuorumProcess> run;
    private final Chance chance;
    private final Rules rules;
    private final QuorumReach reach;
    private final QuorumTable table;
    private final QuorumWork work;
    private final SeatPlan plan;
    private final SlowRounds slowRounds;

    /// Whether reads may miss writes, so that replicas probe each other.
    private final boolean hasProbes;
    /// Whether the replicas have the real commit log and store below them.
    private final boolean isHosted;

    private final Map<NodeId, CellDisk> disks = new TreeMap<>();
    private long operationCount;

    QuorumCluster(ClusterRun<QuorumProcess> run, Rules rules) {
        this(run, rules, null);
    }

    /// @param own makes the operations; null to draw one of the usual kinds
    public QuorumCluster(
            ClusterRun<QuorumProcess> run, Rules rules, @Nullable BiFunction<QuorumTable, Chance, QuorumWork> own) {
        this.run = run;
        this.rules = rules;
        chance = run.chance().split();
        int nodeCount = (int) chance.between(3, NODES_MAX);
        int n = chance.oneIn(3) ? (int) chance.between(1, Math.min(5, nodeCount)) : 3;
        int r = (int) chance.between(1, n);
        int w = (int) chance.between(1, n);
        if (chance.oneIn(2)) r = w = n / 2 + 1;
        reach = new QuorumReach(run, this::seats);
        table = new QuorumTable(run, n, r, w, chance.oneIn(2), chance, reach);
        work = own == null ? anyWork(table, chance) : own.apply(table, chance.split());
        var options = new Replication.Quorum(r, w, Conflict.LWW, false);
        Durability durability = table.isSynced() ? Durability.FSYNC : Durability.BUFFERED;
        var settings = new QuorumProcess.Settings(
                r,
                w,
                new Table("t", options, durability, new PlacementClass(n, Zones.ANY)),
                config(chance, own != null),
                rules);
        isHosted = chance.oneIn(3);
        hasProbes = r + w <= n;
        slowRounds = new SlowRounds(run, settings.config());
        List<NodeId> ids = new ArrayList<>();
        for (int i = 1; i <= nodeCount; i++) ids.add(new NodeId(i));
        plan = new SeatPlan(run, chance.split(), ids, n);
        run.onStart(process -> {
            if (process instanceof SeatedProcess whole && whole.env().self().start() % 2 == 0)
                whole.fillAt(() -> run.isOpen() ? SLOW_BYTES_A_SECOND : 0);
        });
        for (NodeId id : ids) run.fleet().add(node(id, settings));
        run.countOperations(() -> operationCount);
    }

    private static QuorumWork anyWork(QuorumTable table, Chance chance) {
        return switch (chance.below(4)) {
            case 0 -> new QuorumRegisters(table, chance.split());
            case 1 -> new QuorumCounters(table, chance.split());
            case 2 -> new QuorumMembers(table, chance.split());
            default -> new QuorumSiblings(table, chance.split());
        };
    }

    private Seats seats() {
        return plan.seats();
    }

    /// @param isPatient whether a question lasts as long as in production: longer than two syncs of a slow disk
    private static QuorumConfig config(Chance chance, boolean isPatient) {
        return new QuorumConfig(
                isPatient ? QuorumConfig.DEFAULT.answerTime() : Duration.ofMillis(chance.between(500, 1_500)),
                Duration.ofMillis(chance.between(100, 1_000)),
                Duration.ofMillis(chance.between(5, 50)),
                Duration.ofMillis(chance.between(500, 10_000)),
                Duration.ofMillis(chance.between(500, 10_000)),
                Duration.ofSeconds(chance.oneIn(4) ? chance.between(1, 10) : chance.between(10, 1_000)),
                Duration.ofMillis(500));
    }

    private SimNode<QuorumProcess> node(NodeId id, QuorumProcess.Settings settings) {
        Chance its = chance.split();
        var clocks = new SimClocks(run.time(), its, DRIFT_PPM_MAX, its.oneOf(WALL_OFF_NANOS));
        SeatPlan.Knowledge knowledge = plan.new Knowledge(id);
        var audit = new QuorumAudit(id, table.isSynced(), run::violate);
        var node = new SimNode<QuorumProcess>(
                id, run.time(), () -> run.newMachine(its, rules, clocks), new SimNode.Program<>() {
                    @Override
                    public QuorumProcess start(ProcessId self, Life life, Machine machine) throws DamagedLogException {
                        return isHosted
                                ? new SeatedProcess(self, life, machine, knowledge, settings, its.split(), run)
                                : new BareQuorumProcess(
                                        new SimNodeEnv(self, life, clocks, run), knowledge, disk(id), audit, settings);
                    }

                    @Override
                    public void ended(QuorumProcess process, boolean losesPower) {
                        disk(id).processEnds(losesPower);
                    }
                });
        disks.put(
                id,
                new CellDisk(
                        id,
                        its.split(),
                        run.trace(),
                        table.isSynced(),
                        () -> node.disk().isFull()));
        return node;
    }

    private CellDisk disk(NodeId id) {
        return Optional.ofNullable(disks.get(id)).orElseThrow();
    }

    // ---- Clients ----

    @Override
    public void begin() {
        plan.begin();
        reach.begin();
        // Seldom, because the answers of a slow network are not checked.
        if (chance.oneIn(3) || hasProbes && plan.isMoving()) slowRounds.begin();
        int clients = 6 + chance.below(CLIENTS_MAX);
        for (int i = 0; i < clients; i++) {
            int client = i;
            run.after(chance.between(0, THINK_NANOS_MAX), () -> act(client));
        }
    }

    /// Sends a client's next operation to any replica.
    private void act(int client) {
        if (!run.isOpen()) return;
        boolean[] isDone = {false};
        Runnable next = () -> {
            if (isDone[0]) return;
            isDone[0] = true;
            run.after(chance.between(0, THINK_NANOS_MAX), () -> act(client));
        };
        List<QuorumWork.At> ready = new ArrayList<>();
        for (NodeId id : run.fleet().ids()) {
            run.fleet()
                    .process(id)
                    .ifPresent(process -> process.replica()
                            .filter(QuorumReplica::isReady)
                            .ifPresent(replica -> ready.add(new QuorumWork.At(id, replica, process.edits()))));
        }
        if (ready.isEmpty()) {
            next.run();
            return;
        }
        operationCount++;
        work.act(client, chance.oneOf(ready), next);
        run.after(PATIENCE_NANOS, next);
    }

    // ---- The calm ----

    @Override
    public boolean isServing() {
        return plan.seats().next().isEmpty()
                && replicas().size() == plan.seats().current().size();
    }

    @Override
    public long recoveryNanosMax() {
        return CONVERGE_NANOS_MAX;
    }

    /// The nodes with a replica that is ready.
    private List<NodeId> replicas() {
        return plan.seats().current().stream()
                .filter(node -> run.fleet()
                        .process(node)
                        .flatMap(QuorumProcess::replica)
                        .filter(QuorumReplica::isReady)
                        .isPresent())
                .toList();
    }

    @Override
    public void check() {
        run.pass(PATIENCE_NANOS);
        if (!run.await(this::isEqual, CONVERGE_NANOS_MAX, COMPARE_NANOS)) {
            run.violate("Q3: the replicas do not become equal: " + describe());
            return;
        }
        run.pass(SETTLE_NANOS); // a process may show its rows as they were some time ago
        SortedMap<RowKey, Cell> rows = rows(plan.seats().current().getFirst());
        reach.checkAnswered(CONVERGE_NANOS_MAX);
        work.check(rows);
        List<Discard> noted = new ArrayList<>();
        for (NodeId node : plan.seats().current()) {
            run.fleet().process(node).ifPresent(process -> noted.addAll(process.discards()));
        }
        work.checkDiscards(rows, noted, plan.seats().version() == 1);
    }

    private boolean isEqual() {
        SortedMap<RowKey, Cell> first = rows(plan.seats().current().getFirst());
        return plan.seats().current().stream().allMatch(node -> rows(node).equals(first));
    }

    private String describe() {
        SortedMap<RowKey, Cell> first = rows(plan.seats().current().getFirst());
        for (NodeId node : plan.seats().current()) {
            SortedMap<RowKey, Cell> its = rows(node);
            for (var row : first.entrySet()) {
                if (!row.getValue().equals(its.get(row.getKey()))) {
                    return row.getKey() + " is " + row.getValue() + " and, on " + node + ", " + its.get(row.getKey());
                }
            }
            if (its.size() > first.size()) return node + " has " + its.size() + " rows, not " + first.size();
        }
        return "";
    }

    private SortedMap<RowKey, Cell> rows(NodeId node) {
        return run.fleet().process(node).map(QuorumProcess::rows).orElseGet(Collections::emptySortedMap);
    }
}
