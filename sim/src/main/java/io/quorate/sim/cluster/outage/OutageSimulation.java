package io.quorate.sim.cluster.outage;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.SeedResult;
import java.util.List;

/// Runs seeds of a cluster that loses nodes for good, so that tables lose their majority: see [OutageWorkload].
public final class OutageSimulation {
    /// Rare events that must each happen somewhere in a thousand seeds.
    public static final List<String> RARE_EVENTS = List.of(
            "a lost node is given up",
            "a node returns after a table was dropped without it",
            "a node that was given up returns",
            "an acknowledged write is lost as announced");

    /// The rules that this simulation tests.
    public static final List<Rule> RULES = List.of(Rule.REBUILD_HEARS_ALL_SURVIVORS, Rule.DROPPED_KEYS_ARE_ERASED);

    private OutageSimulation() {}

    /// Runs one seed with every rule in force. The same seed gives the same result.
    public static SeedResult run(long seed) {
        return run(seed, Rules.ALL);
    }

    /// Runs one seed with one rule switched off.
    public static SeedResult runWithout(Rule rule, long seed) {
        return run(seed, Rules.without(rule));
    }

    private static SeedResult run(long seed, Rules rules) {
        return new ClusterRun<NodeProcess>(
                        seed, run -> OutageWorkload.cluster(run, run.faults().in(rules)))
                .run();
    }
}
