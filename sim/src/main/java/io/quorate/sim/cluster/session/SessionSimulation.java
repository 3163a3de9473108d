package io.quorate.sim.cluster.session;

import io.quorate.core.rule.Rule;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster whose clients read causally at any node, and hand their tokens to each other. A session must
/// find all that it has written, seen or been handed, or be told that a failover has cut it off.
public final class SessionSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a session is told of a loss",
            "a token is handed to another client",
            "a table is created while sessions run",
            "the power of all nodes goes");

    public static final Plan PLAN = new Plan(
                    Rule.of(Rule.Part.SESSION), RARE_EVENTS, ClusterRun.runner(SessionWorkload::cluster))
            .tested(Rule.READ_SEES_OWN_WRITES, "OwnWritesStoryTest.aStoryFailsWithoutItsRule");

    private SessionSimulation() {}
}
