package io.quorate.sim.cluster.once;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster whose clients repeat their writes under `ONCE`, through any node. Each write must be carried
/// out exactly once: see [OnceClients].
public final class OnceSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a snapshot is switched in",
            "a token comes with another command",
            "a token is swept",
            "a token is used after a refusal",
            "an uncertain write is repeated",
            "the power of all nodes goes");

    public static final Plan PLAN =
            new Plan(Rule.of(Rule.Part.ONCE), RARE_EVENTS, ClusterRun.runner(OnceSimulation::cluster));

    private OnceSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        return new NodeCluster(run, rules).with(new OnceClients(run));
    }
}
