package io.quorate.sim.cluster.node;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.sim.cluster.harness.Surroundings;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimAside;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;

/// The environment of a node's shard: its simulated machine and the run around it.
record SimShardEnv(ProcessId self, Life life, SimClocks clocks, Chance chance, Surroundings around, SimAside aside)
        implements ShardEnv {
    SimShardEnv(ProcessId self, Life life, SimClocks clocks, Chance chance, Surroundings around) {
        this(self, life, clocks, chance, around, new SimAside(life, chance));
    }

    @Override
    public long monotonicNanos() {
        return clocks.monotonicNanos();
    }

    @Override
    public long wallMillis() {
        return clocks.wallMicros() / 1_000;
    }

    @Override
    public long random() {
        return chance.next();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        life.after(delayNanos, task);
    }

    @Override
    public void report(Event event) {
        around.count(event.getClass().getSimpleName());
        if (event instanceof Event.RequestFailed(String command, Throwable bug)) {
            throw new IllegalStateException("a bug in '" + command + "': " + bug, bug);
        }
        // A stopped shard ends its process, which is then started again.
        if (event instanceof Event.ShardStopped) life.after(0, () -> around.failed(self));
    }
}
