package io.quorate.sim.cluster.transactions;

import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PipelineOrder;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Waiters;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster whose clients use keys of several partitions at once, with faults at each step of a commit.
public final class TransactionSimulation {
    private static final long STORM_NANOS_MIN = 30_000_000_000L;

    private static final List<String> RARE_EVENTS = List.of(
            AppendWorkload.WATCHED,
            BankWorkload.BACKED_UP,
            BankWorkload.SNAPSHOT,
            CommitFaults.STRUCK,
            MoveWorkload.POPPED,
            MoveWorkload.RENAMED,
            "a snapshot is switched in",
            "the power of all nodes goes");

    public static final Plan PLAN = new Plan(
                    Rule.of(Rule.Part.TRANSACTION),
                    RARE_EVENTS,
                    ClusterRun.runner(TransactionSimulation::cluster, STORM_NANOS_MIN))
            .tested(Rule.ABORT_IS_CONFIRMED, "TransactionStoryTest.aDeposedHomeAbortsNothing")
            .tested(Rule.INTENT_HOLDS_PIECES, "SpanningBuildStoryTest.theSweepSparesThePiecesOfAnIntent")
            .tested(Rule.PREBUILT_FROM_SAME_INPUTS, "SpanningBuildStoryTest.aRunWithOtherInputsBuildsItsOwnValue")
            .tested(Rule.CHANGE_RESTARTS_BUILD, "SpanningBuildStoryTest.aFlushOnEitherSideRestartsTheBuild")
            .tested(Rule.WRITER_AWAITS_BUILD, "SpanningBuildStoryTest.aBuildEndsBesideASteadyWriter")
            .tested(Rule.WAITERS_TAKE_TURNS, "TurnStoryTest.aStoryFailsWithoutItsRule")
            .tested(Rule.ALL_KEYS_ARE_HELD, "WholeHoldStoryTest.noKeyAppearsUnderATransaction")
            .tested(Rule.WHOLE_HOLDS_SHARE_LAYOUT, "WholeHoldStoryTest.aNodeThatMissesAPartitionCountsNothing")
            .tested(Rule.CUT_PAUSES_ALL, "TransactionStoryTest.aCutHasNoEffectWithoutItsCause")
            .tested(Rule.REPLY_AWAITS_STAMP, "CommitWaitStoryTest.aLaterWriteHasTheHigherStamp")
            .tested(
                    Rule.CONTRADICTED_BOUND_REFUSES,
                    "CommitWaitStoryTest.writesAreRefusedWhileMeasurementsContradictTheBound");

    private TransactionSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        return new NodeCluster(run, rules)
                .with(new AppendWorkload(run))
                .withHeadStart()
                .with(() -> {
                    if (Math.floorMod(run.seed(), 5) == 4) orderByKey(run);
                })
                .with(new Waiters(run))
                .with(new Convergence(run))
                .with(new BankWorkload(run, true))
                .with(new MoveWorkload(run))
                .with(new CommitFaults(run));
    }

    /// Asks for the order of upgraded clusters, under which only T12 keeps a transaction in its place.
    private static void orderByKey(ClusterRun<NodeProcess> run) {
        var wish = new Rearrangement.OrderPipelines(PipelineOrder.KEY);
        run.fleet().processes().filter(NodeProcess::admitsClients).forEach(process -> process.wish(wish));
    }
}
