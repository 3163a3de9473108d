package io.quorate.sim.cluster.once;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.SeedResult;
import java.util.List;

/// Runs seeds of a cluster whose clients repeat their writes under `ONCE`, through any node. Each write must be carried
/// out exactly once: see [OnceClients].
public final class OnceSimulation {
    /// Rare events that must each happen somewhere in a thousand seeds.
    public static final List<String> RARE_EVENTS = List.of(
            "a snapshot is switched in",
            "a token comes with another command",
            "a token is swept",
            "a token is used after a refusal",
            "an uncertain write is repeated",
            "the power of all nodes goes");

    /// The rules that this simulation tests.
    public static final List<Rule> RULES = Rule.of(Rule.Part.ONCE);

    private OnceSimulation() {}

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
                        seed, run -> new NodeCluster(run, run.faults().in(rules)).with(new OnceClients(run)))
                .run();
    }
}
