package io.quorate.sim.cluster.aimed;

import static io.quorate.sim.cluster.aimed.Probes.MILLI;
import static io.quorate.sim.cluster.aimed.Probes.SECOND;

import io.quorate.core.command.Reply;
import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.fault.Ailments;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNetwork;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Nodes that die, limp or are damaged for as long as the controller needs to answer. [Ailments] audits its decisions.
public final class RepairAftershocks implements ClusterWorkload {
    private static final long REPAIR_MILLIS = 3_000;

    /// Longer than it takes to find a node dead.
    private static final long DEAD_NANOS = REPAIR_MILLIS * MILLI + 2 * SECOND;

    private static final long FORGET_NANOS = 3 * SECOND;

    /// With this setting a slow node must be fast for two seconds, and for twice as long after a relapse.
    private static final long STEADY_NANOS = 30 * SECOND;

    private static final long RELAPSE_NANOS = 4 * SECOND;
    private static final long SLOW_NANOS = 150 * MILLI;
    private static final int MEMBERS_MIN = 5;
    private static final int KEYS = 6;

    private final ClusterRun<NodeProcess> run;
    private final NodeCluster cluster;
    private final Ailments ailments;
    private final boolean areDeadly;
    private final Callers callers;
    private final Probes probes;

    /// The last time at which the limping node has reported a long delay.
    private long slowNanos;

    /// @param areDeadly true for nodes that die, false for nodes that are unfit
    public RepairAftershocks(ClusterRun<NodeProcess> run, NodeCluster cluster, Ailments ailments, boolean areDeadly) {
        this.run = run;
        this.cluster = cluster;
        this.ailments = ailments;
        this.areDeadly = areDeadly;
        callers = new Callers(run);
        probes = new Probes(run);
    }

    /// A drawn configuration with the times that these checks rely on.
    public static NodeConfig tuned(NodeConfig drawn, boolean areDeadly) {
        ControllerConfig control = drawn.controller();
        QuorumConfig quorum = drawn.quorum();
        return new NodeConfig(
                drawn.membership(),
                areDeadly
                        ? control
                        : new ControllerConfig(
                                control.failAfterNanos(),
                                control.takeOverNanos(),
                                STEADY_NANOS,
                                control.setChangesMax(),
                                control.handOversMax()),
                drawn.election(),
                drawn.controlInterval(),
                drawn.stuckAfter(),
                drawn.leaseTerms(),
                drawn.logLimits(),
                drawn.recycleEveryBytes(),
                new QuorumConfig(
                        quorum.answerTime(),
                        quorum.resendTime(),
                        quorum.hedgeTime(),
                        quorum.compareTime(),
                        Duration.ofNanos(FORGET_NANOS),
                        quorum.hintTime(),
                        quorum.skewMax()));
    }

    @Override
    public void begin() {}

    @Override
    public void check() {
        ailments.end();
        probes.decide(
                new Change.RepairTimeSet(REPAIR_MILLIS),
                members -> members.repairAfterMillis().orElse(0) == REPAIR_MILLIS);
        List<Runnable> steps = areDeadly
                ? List.of(this::grow, this::loseOne, this::loseMany)
                : List.of(this::relapse, this::maintain, this::damage);
        for (Runnable step : steps) if (probes.awaitRest()) step.run();
    }

    // ---- Nodes that die ----

    private void grow() {
        while (run.isClean() && run.metadata().members().takingPart().size() < MEMBERS_MIN) {
            NodeId spare =
                    run.metadata().members().spares().stream().findFirst().orElseGet(cluster::join);
            probes.decide(new Change.Admitted(spare), members -> members.takesPart(spare));
        }
        probes.create(
                "ample n=4",
                "scant n=3 partition=one",
                "lone replication=quorum r=1 w=1 durability=fsync conflict=crdt");
    }

    /// A node dies with the only copy of some writes, and misses some deletions. Both hold after its return.
    private void loseOne() {
        NodeId victim = Collections.max(
                probes.partitions("scant").getFirst().current().nodes(),
                Comparator.comparing(this::hasLoneRows)
                        .thenComparing(
                                its -> probes.partitions("ample").stream().anyMatch(state -> state.involves(its))));
        SimNode<NodeProcess> node = node(victim);
        NodeProcess process = node.running();
        for (int i = 0; i < KEYS; i++) write("AT all SADD lone:old" + i + " v");
        Runnable release = run.fleet()
                .network()
                .hold(message -> message.protocol() == WireMessage.Protocol.QUORUM
                        && message.from().equals(victim)
                        && !process.life().hasEnded());
        List<String> written = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            String key = "lone:new" + i;
            probes.ask(process, "SADD " + key + " v", reply -> {
                if (reply instanceof Reply.Int) written.add(key);
            });
        }
        run.pass(SECOND / 2);
        node.kill();
        checkOrderOfRepair(victim);
        if (!probes.expect(
                () -> !hasLoneRows(victim), "the leaderless replicas of the dead " + victim + " are not replaced"))
            return;
        for (int i = 0; i < KEYS; i++) write("AT all DEL lone:old" + i);
        run.pass(FORGET_NANOS + SECOND);
        run.start(node);
        probes.awaitRest();
        for (String key : written)
            if (!exists(key)) run.violate(key + " is lost, although " + victim + " has returned with it");
        for (int i = 0; i < KEYS; i++)
            if (exists("lone:old" + i)) run.violate("a deleted key has returned with " + victim);
        release.run();
    }

    private void write(String line) {
        callers.insist(line.split(" ", -1));
    }

    private boolean exists(String key) {
        return callers.insist("AT", "all", "SISMEMBER", key, "v").equals(Reply.ONE);
    }

    private boolean hasLoneRows(NodeId node) {
        return probes.seatings("lone").stream()
                .anyMatch(seating -> seating.of(node).isPresent());
    }

    /// The partition with two living copies gets a new one before any with three, unless its lead changes meanwhile.
    private void checkOrderOfRepair(NodeId victim) {
        run.pass(REPAIR_MILLIS * MILLI - SECOND / 2);
        PartitionState waiting = probes.partitions("scant").getFirst();
        long reign = systemReign();
        if (waiting.isChanging()
                || !waiting.involves(victim)
                || probes.homeOf("scant:k").isEmpty()) return;
        List<PartitionState> passing = new ArrayList<>();
        List<PartitionId> begun = new ArrayList<>();
        run.onMetadata((before, after) -> {
            if (!after.members().conditionOf(victim).isDead() || systemReign() != reign) return;
            after.placements().forEach((id, state) -> {
                PartitionState former = before.placements().find(id).orElse(state);
                if (state.learner().isEmpty() || former.learner().isPresent() || begun.contains(id)) return;
                begun.add(id);
                if (state.current().size() > waiting.current().size() && state.involves(victim)) passing.add(state);
                if (former.equals(waiting) && !passing.isEmpty())
                    run.violate(
                            "partition " + id + " has two living copies, but is repaired after " + passing.getFirst());
            });
        });
    }

    /// Nodes that are silent together are not taken for dead.
    private void loseMany() {
        int count = run.metadata().members().takingPart().size() / 4 + 1;
        List<SimNode<NodeProcess>> victims = members().limit(count).toList();
        victims.forEach(SimNode::kill);
        if (run.await(() -> victims.stream().anyMatch(node -> conditionOf(node).isDead()), DEAD_NANOS))
            run.violate("one of " + count + " nodes that are silent at once is taken for dead");
        victims.forEach(run::start);
    }

    // ---- Nodes that are unfit ----

    /// A node that is slow again soon has to be fast for longer.
    private void relapse() {
        SimNode<NodeProcess> node = members()
                .filter(its -> conditionOf(its) == Condition.FIT)
                .findFirst()
                .orElseThrow();
        SimNetwork network = run.fleet().network();
        network.watch(message -> {
            if (message.from().equals(node.id())
                    && message.inControlPlane() instanceof ControlMessage.Delayed(long nanos)
                    && nanos >= SLOW_NANOS) slowNanos = run.nowNanos();
        });
        long reign = systemReign();
        for (int i = 0; i < 2; i++) {
            network.distance(node.id(), SLOW_NANOS / 2);
            probes.expect(() -> conditionOf(node) == Condition.SLOW, node.id() + " limps, but is not found slow");
            network.distance(node.id(), 0);
            probes.expect(() -> conditionOf(node) == Condition.FIT, node.id() + " is fast again, but is not found fit");
        }
        long fastNanos = run.nowNanos() - slowNanos;
        if (fastNanos < RELAPSE_NANOS && systemReign() == reign)
            run.violate(node.id() + " is trusted " + fastNanos / MILLI + " ms after a relapse");
    }

    private long systemReign() {
        return run.fleet().processes().mapToLong(NodeProcess::systemReign).max().orElse(0);
    }

    /// A node in maintenance hands its leads over, and may then stay away.
    private void maintain() {
        SimNode<NodeProcess> node = node(probes.partitions(TableName.DEFAULT)
                .getFirst()
                .leader()
                .orElseThrow()
                .node());
        mark(node, Condition.MAINTENANCE);
        probes.expect(
                () -> probes.partitions(TableName.DEFAULT).stream()
                        .noneMatch(state -> state.leader().equals(Optional.of(node.incarnation()))),
                node.id() + " keeps its leads in maintenance");
        node.kill();
        run.pass(DEAD_NANOS);
        run.start(node);
        mark(node, Condition.FIT);
    }

    /// A damaged node keeps the only copy of a table.
    private void damage() {
        if (!probes.create("single n=1 partition=one")) return;
        node(probes.partitions("single").getFirst().current().nodes().getFirst())
                .running()
                .node()
                .health()
                .damaged();
        run.pass(2 * SECOND);
    }

    private void mark(SimNode<NodeProcess> node, Condition condition) {
        probes.decide(new Change.Marked(node.id(), condition), members -> members.conditionOf(node.id()) == condition);
    }

    private Condition conditionOf(SimNode<NodeProcess> node) {
        return run.metadata().members().conditionOf(node.id());
    }

    /// The members but the controller.
    private Stream<SimNode<NodeProcess>> members() {
        return run.metadata().members().takingPart().stream()
                .map(member -> node(member.id()))
                .filter(node -> node.running().systemReign() == 0);
    }

    private SimNode<NodeProcess> node(NodeId id) {
        return run.fleet().find(id).orElseThrow();
    }
}
