package io.quorate.sim.cluster.outage;

import io.quorate.core.rule.Rule;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster that loses nodes for good, so that tables lose their majority: see [OutageWorkload].
public final class OutageSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a lost node is given up",
            "a node returns after a table was dropped without it",
            "a node that was given up returns",
            "an acknowledged write is lost as announced");

    public static final Plan PLAN = new Plan(
            List.of(Rule.REBUILD_HEARS_ALL_SURVIVORS, Rule.DROPPED_KEYS_ARE_ERASED),
            RARE_EVENTS,
            ClusterRun.runner(OutageWorkload::cluster));

    private OutageSimulation() {}
}
