package io.quorate.sim.cluster.node;

import io.quorate.core.clocks.SteadyClock;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.runtime.NodeRuntime;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ScriptExecutor;
import io.quorate.core.shard.env.ShardEnv;

/// The environment of a shard whose time is that of a [SteadyClock].
record SteadyShardEnv(SimShardEnv machine, SteadyClock clock) implements ShardEnv {
    static SteadyShardEnv of(SimShardEnv machine, NodeConfig config, Rules rules) {
        var clock = new SteadyClock(
                machine.clocks()::wallMicros,
                machine::monotonicNanos,
                config.quorum().skewMax(),
                rules);
        return new SteadyShardEnv(machine, clock);
    }

    /// Compares the clock with those of a node's peers, again and again.
    void look(NodeRuntime node) {
        clock.look(node.peerClocks());
        schedule(SteadyClock.LOOK_NANOS, () -> look(node));
    }

    @Override
    public long wallMillis() {
        return clock.millis();
    }

    @Override
    public boolean isClockChecked() {
        return clock.isChecked();
    }

    @Override
    public long monotonicNanos() {
        return machine.monotonicNanos();
    }

    @Override
    public long random() {
        return machine.random();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        machine.schedule(delayNanos, task);
    }

    @Override
    public void report(Event event) {
        machine.report(event);
    }

    @Override
    public ScriptExecutor aside() {
        return machine.aside();
    }
}
