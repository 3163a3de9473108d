package io.quorate.sim.cluster.transactions;

import io.quorate.core.identity.NodeId;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;

/// Faults that strike a leader right after it has appended an intent, a decision, a finish or a marker.
public final class CommitFaults implements ClusterWorkload {
    static final String STRUCK = "a leader is struck in the middle of a commit";
    /// Time after a fault in which there is no other, so that transactions also succeed.
    private static final long REST_NANOS = 2_500_000_000L;

    private final Chance chance;
    private long nextNanos;

    public CommitFaults(ClusterRun<NodeProcess> run) {

        chance = run.chance().split();
        run.onStart(process -> process.onWrite(writes -> {
            boolean isStep = writes.changes().stream()
                    .anyMatch(
                            change -> change instanceof WriteSet.Change.OfRow row && TransactionRows.isOne(row.key()));
            if (!isStep || run.nowNanos() < nextNanos || !chance.oneIn(20)) return;
            nextNanos = run.nowNanos() + REST_NANOS;
            run.after(
                    chance.oneIn(2) ? 0 : chance.between(0, 5_000_000),
                    () -> strike(run, chance, process.self().node(), STRUCK));
        }));
    }

    @Override
    public void begin() {}

    /// Strikes a leader, or sometimes any node.
    ///
    /// @param event is counted if it does
    public static void strike(ClusterRun<NodeProcess> run, Chance chance, NodeId leader, String event) {
        NodeId id = chance.oneIn(4) ? run.fleet().any(chance) : leader;
        SimNode<NodeProcess> node = run.fleet().find(id).filter(SimNode::isUp).orElse(null);
        if (node == null || !run.isOpen()) return;
        run.count(event);
        long nanos = chance.between(500_000_000, 4_000_000_000L);
        switch (chance.below(5)) {
            case 0 -> {
                run.losePower(node);
                run.startLater(node);
            }
            case 1 -> node.life().ifPresent(life -> life.pauseUntil(run.nowNanos() + nanos));
            case 2 -> node.machine().disks().forEach(disk -> disk.slowUntil(run.nowNanos() + nanos));
            default -> {
                run.fleet().cutOff(id, chance.oneIn(2), true);
                run.after(nanos, run.fleet().network()::healCuts);
            }
        }
    }
}
