package io.quorate.sim.cluster.fault;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Nodes that die for a while, limp, find damaged files or are in maintenance, in a cluster that repairs soon. Nobody
/// types a repair. Checked: each slow or damaged node raises an alarm, no node in maintenance is taken for dead, and
/// none may give up a folder without which a partition has no majority.
public final class Ailments implements ClusterWorkload {
    /// Counted for each look that finds a member in a condition, with its name behind.
    public static final String CONDITION = "a member is ";

    public static final String REBORN = "a damaged node is rebuilt";
    public static final String DISMISSED = "a replaced node is removed";
    public static final String ABSENT = "a leaderless replica is absent";

    private static final long SECOND = 1_000_000_000L;
    private static final long LOOK_NANOS = SECOND / 2;
    private static final long HEARD_NANOS = 2 * SECOND;
    private static final long SLOW_BYTES_A_SECOND = 10;

    private final ClusterRun<NodeProcess> run;
    private final NodeCluster cluster;
    private final Chance chance;
    private final boolean losesFolders;
    private final boolean isGrave;
    private final long repairAfterMillis;
    private boolean hasEnded;

    /// Nodes that do not start, for a while or for good.
    private final Set<NodeId> down = new TreeSet<>();

    /// The former identity of each node that has given up a folder.
    private final Map<NodeId, NodeId> formers = new TreeMap<>();

    /// @param losesFolders false if the workloads may have data with fewer than three copies
    /// @param isGrave whether the run has spares and slow moves, and surely loses a node early
    public Ailments(ClusterRun<NodeProcess> run, NodeCluster cluster, boolean losesFolders, boolean isGrave) {
        this.isGrave = isGrave;
        this.run = run;
        this.cluster = cluster;
        this.losesFolders = losesFolders;
        chance = run.chance().split();
        repairAfterMillis = chance.between(500, 4_000);
        cluster.goneIf(node -> down.contains(node.id()));
        run.onStart(this::introduce);
        run.onMetadata(this::audit);
    }

    @Override
    public void begin() {
        if (isGrave) beginGravely();
        else if (chance.oneIn(2)) cluster.join();
        run.after(LOOK_NANOS, this::look);
    }

    private void beginGravely() {
        for (int left = 1 + chance.below(2); left > 0; left--) cluster.join();
        SimNode<NodeProcess> victim = run.fleet().nodes().getFirst();
        long nanos = chance.between(4 * SECOND, 7 * SECOND);
        if (losesFolders && chance.oneIn(3)) run.after(nanos, () -> damage(victim));
        else run.after(nanos, () -> kill(victim, chance.between(8 * SECOND, 16 * SECOND)));
        long slowNanos = chance.oneIn(2) ? nanos : chance.between(8 * SECOND, 20 * SECOND);
        Consumer<NodeProcess> pace = process ->
                process.limitMoves(() -> run.isOpen() && run.nowNanos() > slowNanos ? SLOW_BYTES_A_SECOND : 0);
        run.fleet().processes().forEach(pace);
        run.onStart(pace);
    }

    /// Leaves the members' conditions to another workload. The audit goes on.
    public void end() {
        hasEnded = true;
    }

    private void audit(Metadata before, Metadata after) {
        for (Member member : after.members().takingPart()) {
            Condition former = before.members().conditionOf(member.id());
            if (former == Condition.MAINTENANCE && member.isDead())
                run.violate(member.id() + " is taken for dead in maintenance");
            if (former == Condition.DAMAGED || member.condition() != Condition.DAMAGED) continue;
            var outage = new Outage(after, node -> !node.equals(member.id()));
            after.placements().forEach((id, _) -> {
                if (outage.has(id) && !outage.tablesOf(id).isEmpty())
                    run.violate(member.id() + " is to give up its folder, which partition " + id + " needs");
            });
        }
    }

    private void look() {
        if (hasEnded) return;
        run.after(LOOK_NANOS, this::look);
        Metadata now = run.metadata();
        if (now.members().repairAfterMillis().isEmpty()) propose(new Change.RepairTimeSet(repairAfterMillis));
        now.leaderless().forEach((_, seating) -> {
            if (!seating.absent().isEmpty()) run.count(ABSENT);
        });
        for (SimNode<NodeProcess> node : List.copyOf(run.fleet().nodes())) {
            Member member = now.members().find(node.id()).orElse(null);
            if (member == null) continue;
            run.count(CONDITION + member.condition());
            if (member.is(Member.State.REMOVED)) {
                run.count(formers.containsValue(node.id()) ? REBORN : DISMISSED);
                node.kill();
                run.fleet().remove(node);
            } else if (member.condition() == Condition.MAINTENANCE && (!run.isOpen() || chance.oneIn(20))) {
                propose(new Change.Marked(node.id(), Condition.FIT));
            } else if (member.condition() == Condition.REPLACED && losesFolders && run.isOpen() && chance.oneIn(8)) {
                ask(new Rearrangement.Replace(
                        node.id().toString(), run.fleet().any(chance).toString()));
            } else if (node.process()
                    .filter(its -> its.node().health().mayGiveUpFolder())
                    .isPresent()) {
                rejoin(node);
            }
        }
        run.fleet().processes().forEach(this::checkAlarms);
        if (run.isOpen() && chance.oneIn(8)) strike(chance.oneOf(run.fleet().nodes()));
    }

    private void checkAlarms(NodeProcess process) {
        List<String> alarms = process.node().health().alarms();
        for (Member member : process.node().metadata().members().takingPart()) {
            String name = member.description().name();
            boolean isAiling = member.condition() == Condition.SLOW || member.condition() == Condition.DAMAGED;
            if (isAiling && alarms.stream().noneMatch(alarm -> alarm.startsWith(name + " ")))
                run.violate(name + " is " + member.condition() + ", but the alarms are " + alarms);
        }
    }

    private void strike(SimNode<NodeProcess> node) {
        long nanos = chance.between(2 * SECOND, 12 * SECOND);
        switch (chance.below(7)) {
            case 0, 1, 2 -> {
                if (down.size() <= formers.size() || chance.oneIn(4)) kill(node, nanos);
            }
            case 3 -> stutter(run, node, run.nowNanos() + nanos);
            case 4 -> {
                run.fleet().network().distance(node.id(), 40_000_000);
                run.after(nanos, () -> run.fleet().network().distance(node.id(), 0));
            }
            case 5 -> {
                for (int left = 1 + chance.below(3); left > 0; left--) {
                    boolean isOn = !chance.oneIn(3);
                    run.after(
                            left * SECOND,
                            () -> ask(new Rearrangement.Maintain(node.id().toString(), isOn)));
                }
                if (down.isEmpty() && chance.oneIn(2))
                    run.after(2 * SECOND, () -> {
                        if (run.isOpen()) kill(node, nanos);
                    });
            }
            default -> {
                if (losesFolders) damage(node);
            }
        }
    }

    private void kill(SimNode<NodeProcess> node, long nanos) {
        if (!down.add(node.id())) return;
        node.kill();
        run.after(nanos, () -> {
            down.remove(node.id());
            run.fleet().find(node.id()).ifPresent(run::start);
            if (isGrave && run.isOpen()) hinderHandOver(node.id());
        });
    }

    /// A node that returns learns that its leaderless replicas have been replaced, and then reaches none of them.
    private void hinderHandOver(NodeId node) {
        run.hold(
                HEARD_NANOS,
                message -> message.protocol() == WireMessage.Protocol.QUORUM
                        && message.from().equals(node));
        run.after(HEARD_NANOS, () -> {
            if (run.isOpen()) run.fleet().cutOff(node, true, true);
        });
        run.after(HEARD_NANOS + 5 * SECOND, run.fleet().network()::healCuts);
    }

    private static void damage(SimNode<NodeProcess> node) {
        node.process().ifPresent(process -> process.node().health().damaged());
    }

    /// Sends the request of an operator, who does not wait for the answer.
    private void ask(Rearrangement wish) {
        run.fleet()
                .anyProcess(chance)
                .filter(process -> run.isOpen() && process.admitsClients())
                .ifPresent(process -> process.wish(wish));
    }

    /// Lets a node stand still for 400 of every 500 ms, until a time or the end of the storm.
    public static void stutter(ClusterRun<NodeProcess> run, SimNode<NodeProcess> node, long untilNanos) {
        if (run.nowNanos() >= untilNanos || !run.isOpen()) return;
        node.life().ifPresent(life -> life.pauseUntil(run.nowNanos() + 400_000_000));
        run.after(500_000_000, () -> stutter(run, node, untilNanos));
    }

    private void rejoin(SimNode<NodeProcess> node) {
        down.add(node.id());
        run.loseFolder(node);
        NodeId successor = cluster.join();
        formers.put(successor, node.id());
        run.fleet().process(successor).ifPresent(this::introduce);
    }

    private void introduce(NodeProcess process) {
        NodeId former = formers.get(process.self().node());
        if (former != null) process.node().health().succeed(former);
    }

    private void propose(Change change) {
        run.fleet().anyProcess(chance).ifPresent(process -> process.propose(change));
    }

    @Override
    public void check() {
        if (!run.await(() -> formers.values().containsAll(down), PATIENCE_NANOS)) run.violate(down + " stay down");
    }
}
