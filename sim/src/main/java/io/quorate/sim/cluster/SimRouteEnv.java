package io.quorate.sim.cluster;

import io.quorate.core.route.RouteEvent;
import io.quorate.core.route.Router;
import io.quorate.sim.machine.Life;

/// The surroundings of a router in a simulated process.
record SimRouteEnv(Life life, Surroundings around) implements Router.Env {
    @Override
    public long monotonicNanos() {
        return life.nowNanos();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        life.after(delayNanos, task);
    }

    @Override
    public void happened(RouteEvent event) {
        around.count(event.text());
    }
}
