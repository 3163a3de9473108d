package io.quorate.sim.cluster.lock;

import io.quorate.core.log.LeaseTerms;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.fault.LeaseFaults;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster whose clients contend for locks, and write under their fences.
///
/// Odd seeds have wall clocks that are wrong by up to an hour, and jump. Even seeds have clocks that are right.
/// [LockLog] checks the committed records, and [LockClients] the replies.
public final class LockSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a clock that is ahead ends the lease of an earlier reign",
            "a former holder is fenced",
            "a lease is renewed in another reign",
            "a lease of an earlier reign ends",
            "a lock of unknown outcome",
            "a token is ahead of the clock",
            "a waiting client gets a lock",
            "a wall clock jumps",
            "all keys are flushed",
            "the power of all nodes goes");

    public static final Plan PLAN =
            new Plan(Rule.of(Rule.Part.LOCK), RARE_EVENTS, ClusterRun.runner(LockSimulation::cluster));

    private LockSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        boolean areClocksRight = run.seed() % 2 == 0;
        var clocks = areClocksRight
                ? new NodeCluster.Clocks(Draws.WALL_RIGHT_NANOS, false, LeaseTerms.NONE)
                : NodeCluster.Clocks.WRONG;
        return new NodeCluster(run, rules, Draws.founding(run.chance(), Draws.nodeCount(run.chance()), 2), clocks)
                .with(new LockClients(run, areClocksRight, true))
                .with(new LeaseFaults(run));
    }
}
