package io.quorate.sim.cluster.fault;

import io.quorate.core.control.Change;
import io.quorate.core.control.Condition;
import io.quorate.core.control.Member;
import io.quorate.core.control.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Nodes that die for a while, limp, find damaged files or are in maintenance, in a cluster that repairs soon. Nobody
/// types a repair.
public final class Ailments implements ClusterWorkload {
    /// Counted for each look that finds a member in a condition, with its name behind.
    public static final String CONDITION = "a member is ";

    public static final String REBORN = "a damaged node is rebuilt";
    public static final String ABSENT = "a leaderless replica is absent";

    private static final long SECOND = 1_000_000_000L;
    private static final long LOOK_NANOS = SECOND / 2;

    private final ClusterRun<NodeProcess> run;
    private final NodeCluster cluster;
    private final ControlPlaneView<NodeProcess> view;
    private final Chance chance;
    private final boolean losesFolders;
    private final long repairAfterMillis;

    /// Nodes that do not start, for a while or for good.
    private final Set<NodeId> down = new TreeSet<>();

    /// The former identity of each node that has given up a folder.
    private final Map<NodeId, NodeId> formers = new TreeMap<>();

    /// @param losesFolders false if the workloads may have data with fewer than three copies
    public Ailments(ClusterRun<NodeProcess> run, NodeCluster cluster, boolean losesFolders) {
        this.run = run;
        this.cluster = cluster;
        this.losesFolders = losesFolders;
        view = new ControlPlaneView<>(run.fleet());
        chance = run.chance().split();
        repairAfterMillis = chance.between(500, 4_000);
        cluster.goneIf(node -> down.contains(node.id()));
        run.onStart(this::introduce);
    }

    @Override
    public void begin() {
        if (chance.oneIn(2)) cluster.join();
        run.after(LOOK_NANOS, this::look);
    }

    private void look() {
        run.after(LOOK_NANOS, this::look);
        Metadata now = view.newest();
        if (now.members().repairAfterMillis().isEmpty()) propose(new Change.RepairTimeSet(repairAfterMillis));
        now.leaderless().forEach((_, seating) -> {
            if (!seating.absent().isEmpty()) run.count(ABSENT);
        });
        for (SimNode<NodeProcess> node : List.copyOf(run.fleet().nodes())) {
            Member member = now.members().find(node.id()).orElse(null);
            if (member == null) continue;
            run.count(CONDITION + member.condition());
            if (member.is(Member.State.REMOVED)) {
                run.count(REBORN);
                run.fleet().remove(node);
            } else if (member.condition() == Condition.MAINTENANCE && (!run.isOpen() || chance.oneIn(20))) {
                propose(new Change.Marked(node.id(), Condition.FIT));
            } else if (node.process()
                    .filter(its -> its.node().health().mayGiveUpFolder())
                    .isPresent()) {
                rejoin(node);
            }
        }
        if (run.isOpen() && chance.oneIn(8)) strike(chance.oneOf(run.fleet().nodes()));
    }

    private void strike(SimNode<NodeProcess> node) {
        long nanos = chance.between(2 * SECOND, 12 * SECOND);
        switch (chance.below(7)) {
            case 0, 1, 2 -> {
                if (down.size() > formers.size() && !chance.oneIn(4) || !down.add(node.id())) return;
                node.kill();
                run.after(nanos, () -> {
                    down.remove(node.id());
                    run.start(node);
                });
            }
            case 3 -> stutter(run, node, run.nowNanos() + nanos);
            case 4 -> {
                run.fleet().network().distance(node.id(), 40_000_000);
                run.after(nanos, () -> run.fleet().network().distance(node.id(), 0));
            }
            case 5 -> {
                if (view.newest().members().conditionOf(node.id()) == Condition.FIT)
                    propose(new Change.Marked(node.id(), Condition.MAINTENANCE));
            }
            default -> {
                if (losesFolders)
                    node.process().ifPresent(process -> process.node().health().damaged());
            }
        }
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
        run.fleet().process(run.fleet().any(chance)).ifPresent(process -> process.propose(change));
    }

    @Override
    public void check() {
        if (!run.await(() -> formers.values().containsAll(down), PATIENCE_NANOS)) run.violate(down + " stay down");
    }
}
