package io.quorate.sim.cluster.session;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.SeedResult;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// Runs seeds of a cluster whose clients read causally at any node, and hand their tokens to each other. A session must
/// find all that it has written, seen or been handed, or be told that a failover has cut it off.
public final class SessionSimulation {
    /// Rare events that must each happen somewhere in a thousand seeds.
    public static final List<String> RARE_EVENTS = List.of(
            "a session is told of a loss",
            "a token is handed to another client",
            "a table is created while sessions run",
            "the power of all nodes goes");

    /// The rules that this simulation tests.
    public static final List<Rule> RULES = Rule.of(Rule.Part.SESSION);

    /// Rules that storms do not show to be needed soon enough: none.
    public static final Map<Rule, String> UNIT_TESTED =
            Collections.singletonMap(Rule.READ_SEES_OWN_WRITES, "OwnWritesStoryTest.aStoryFailsWithoutItsRule");

    private SessionSimulation() {}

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
                        seed, run -> SessionWorkload.cluster(run, run.faults().in(rules)))
                .run();
    }
}
