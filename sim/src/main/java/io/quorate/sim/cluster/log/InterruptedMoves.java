package io.quorate.sim.cluster.log;

import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Position;
import io.quorate.sim.cluster.fault.Operator;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Unfinished;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Injects faults while a replica set changes, at the nodes that the change depends on.
///
/// In a storm the next fault hides a change that the last fault has stopped: another leader starts that change
/// again. So replicas are moved once more after the storm, with one fault each time. A move that is stopped for
/// good stays so, and [Unfinished] finds it.
final class InterruptedMoves implements ClusterWorkload {
    private static final int MOVES_MAX = 2;
    /// Longest time until the controller begins a move: it does not trust a new node at once.
    private static final long BEGIN_NANOS_MAX = 30_000_000_000L;
    /// Longest time until a learner has received part of the log.
    private static final long FILL_NANOS_MAX = 1_000_000_000;
    /// Time between two looks at the changes.
    private static final long LOOK_NANOS = 20_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Operator operator;
    private final Chance chance;
    private final ReturningLearner returning;
    /// Number of changes under way at the last look.
    private int lastCount;

    InterruptedMoves(ClusterRun<NodeProcess> run, Operator operator) {
        this.run = run;
        this.operator = operator;
        chance = run.chance().split();
        returning = new ReturningLearner(run);
    }

    @Override
    public void begin() {
        look();
    }

    /// Sometimes injects a fault soon after a change has begun, during the storm.
    private void look() {
        returning.look();
        int count = changing().size();
        if (run.isOpen() && count > lastCount && chance.oneIn(3)) {
            run.after(chance.between(0, 200_000_000), () -> {
                if (run.isOpen()) strike(chance.oneOf(victims()));
            });
        }
        lastCount = count;
        run.after(LOOK_NANOS, this::look);
    }

    /// Moves replicas a few times; each move must end before the next one begins.
    @Override
    public void check() {
        for (int i = 1 + chance.below(MOVES_MAX); i > 0 && run.isClean(); i--) {
            operator.move();
            if (chance.oneIn(4)) operator.move();
            if (run.await(() -> !changing().isEmpty(), BEGIN_NANOS_MAX)) {
                if (chance.oneIn(2)) returning.play(chance.oneIn(2));
                boolean _ = chance.oneIn(3) || run.await(this::isBeingFilled, FILL_NANOS_MAX);
                run.pass(chance.between(0, chance.oneIn(3) ? 300_000_000 : 30_000_000));
                strike(chance.oneOf(victims()));
            }
            new Unfinished(run).await(Convergence.REST_NANOS_MAX);
        }
    }

    private List<PartitionState> changing() {
        List<PartitionState> changing = new ArrayList<>();
        run.metadata().placements().forEach((_, state) -> {
            if (state.isChanging()) changing.add(state);
        });
        return changing;
    }

    /// True if a learner has part of the log.
    private boolean isBeingFilled() {
        List<Position> ends = new ArrayList<>();
        run.metadata()
                .placements()
                .forEach((id, state) -> state.learner()
                        .flatMap(learner -> returning.end(learner, id))
                        .ifPresent(ends::add));
        return ends.stream().anyMatch(end -> end.offset() > 0);
    }

    /// The nodes that a change depends on. A learner is listed several times, to be drawn more often.
    private List<NodeId> victims() {
        List<NodeId> victims = new ArrayList<>();
        for (PartitionState state : changing()) {
            state.learner().ifPresent(learner -> victims.addAll(List.of(learner, learner, learner)));
            state.leader().map(ProcessId::node).ifPresent(victims::add);
        }
        NodeCluster.controller(run).map(SimNode::id).ifPresent(victims::add);
        if (victims.isEmpty()) victims.add(run.fleet().any(chance)); // the change has ended meanwhile
        return victims;
    }

    private void strike(NodeId victim) {
        Optional<SimNode<NodeProcess>> found = run.fleet().find(victim).filter(SimNode::isUp);
        if (found.isEmpty()) return;
        SimNode<NodeProcess> node = found.get();
        long nanos = chance.between(1_000_000, chance.oneIn(4) ? 3_000_000_000L : 600_000_000);
        switch (chance.below(6)) {
            case 0 -> {
                run.count("a node is cut off while a replica moves");
                run.fleet().cutOff(victim, true, true);
                run.after(nanos, run.fleet().network()::healCuts);
            }
            case 1 -> {
                run.count("a process stands still while a replica moves");
                node.running().life().pauseUntil(run.nowNanos() + nanos);
            }
            case 2 -> {
                run.count("the power goes while a replica moves");
                run.losePower(node);
                run.after(nanos, () -> run.start(node));
            }
            default -> {
                run.count("a process is killed while a replica moves");
                node.kill();
                run.after(nanos, () -> run.start(node));
            }
        }
    }
}
