package io.quorate.sim.cluster.fault;

import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;

/// Pauses and jumps of clocks in the middle of leases, more often than the [Nemesis] has them.
public final class LeaseFaults implements ClusterWorkload {

    private static final long TROUBLE_NANOS_MAX = 3_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;

    public LeaseFaults(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
    }

    @Override
    public void begin() {
        if (!run.isOpen()) return;
        SimNode<NodeProcess> node = chance.oneOf(run.fleet().nodes());
        if (chance.oneIn(3)) {
            run.count("a wall clock jumps");
            node.clocks().setWall();
        } else {
            node.life().ifPresent(life -> life.pauseUntil(run.nowNanos() + chance.between(50_000_000, 500_000_000)));
        }
        run.after(chance.between(1, TROUBLE_NANOS_MAX), this::begin);
    }
}
