package io.quorate.sim.cluster.fault;

import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;

/// Stores that fail or fill up, and more jumps of wall clocks than the [Nemesis] has.
public final class StoreFaults implements ClusterWorkload {
    private final ClusterRun<?> run;
    private final Chance chance;

    public StoreFaults(ClusterRun<?> run) {
        this.run = run;
        chance = run.chance().split();
    }

    @Override
    public void begin() {
        run.after(chance.between(100_000_000, 3_000_000_000L), this::strike);
    }

    private void strike() {
        if (!run.isOpen()) return;
        Machine machine = chance.oneOf(run.fleet().nodes()).machine();
        SimStore store = machine.drive(run.nowNanos()).store();
        switch (chance.below(6)) {
            case 0, 1 -> {
                run.count("a wall clock jumps");
                machine.clocks().setWall();
            }
            case 2 -> store.failNext();
            case 3 -> {
                store.setFull(true);
                run.after(chance.between(100_000_000, 5_000_000_000L), () -> store.setFull(false));
            }
            default -> {}
        }
        begin();
    }
}
