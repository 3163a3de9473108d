package io.quorate.sim.cluster.programs;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.moves.MoreShards;
import io.quorate.sim.cluster.moves.Reshaping;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.transactions.CommitFaults;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster that must answer generated programs as one Redis does. The seed draws the tables, the
/// shards, `pipeline-order`, the node of each connection, and whether keys move meanwhile.
public final class ProgramSimulation {
    private static final long STORM_NANOS_MIN = 20_000_000_000L;

    private static final List<String> RARE_EVENTS = List.of(
            ProgramWorkload.EXPLAINED,
            ProgramWorkload.UNCERTAIN,
            ProgramWorkload.WHOLE_DATABASE,
            ProgramRun.REACTED,
            LostDecisions.STRUCK,
            Ordering.BY_KEY,
            Ordering.BY_CONNECTION,
            MoreShards.RAISED,
            Reshaping.RELOCATED,
            Reshaping.SPLIT);

    /// Stories test some rules: a transcript does not show since when a client has waited, and few seeds have a
    /// fault just while a request publishes.
    public static final Plan PLAN = new Plan(
                    Rule.of(Rule.Part.ORDER),
                    RARE_EVENTS,
                    ClusterRun.runner(ProgramSimulation::cluster, STORM_NANOS_MIN))
            .tested(Rule.SHARING_SPARES_WAITERS, "OrderStoryTest.aWaiterGetsTheElementBeforeALaterPopOfThePipeline")
            .tested(Rule.MESSAGE_AWAITS_COMMIT, "OrderStoryTest.aLostTransactionPublishesNothing")
            .tested(Rule.MESSAGE_RETURNS_WITH_REPLIES, "OrderStoryTest.theMessageOfAForwardedRequestKeepsItsPlace")
            .tested(Rule.MESSAGE_IS_NOT_REPEATED, "OrderStoryTest.aReadThatPublishesIsNotRepeatedIfItsReplyIsLost");

    private ProgramSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        Chance chance = run.chance().split();
        boolean gainsShards = MoreShards.isDrawn(run, Rules.ALL, run.seed());
        var cluster = new NodeCluster(
                run,
                rules,
                Draws.founding(chance, Draws.nodeCount(chance), chance.oneOf(List.of(4, 4, 8))),
                NodeCluster.Clocks.WRONG);
        if (gainsShards) cluster.with(new MoreShards(run));
        if (gainsShards || chance.oneIn(2)) cluster.with(new Reshaping(run));
        var ordering = new Ordering(run);
        cluster.with(new Convergence(run))
                .with(ordering)
                .with(new ProgramWorkload(run, ordering))
                .withHeadStart();
        return chance.oneIn(3) ? cluster.with(new CommitFaults(run)) : cluster;
    }
}
