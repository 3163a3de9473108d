package io.quorate.sim.cluster.watermark;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.quorum.QuorumCluster;
import io.quorate.sim.cluster.quorum.QuorumEvents;
import io.quorate.sim.cluster.quorum.QuorumProcess;
import io.quorate.sim.run.Plan;
import io.quorate.sim.run.SeedResult;
import java.util.List;

/// Runs seeds of a cluster whose watermarks are asked for all the time. A watermark must never pass a write that
/// appears later.
///
/// Odd seeds have a table with leaders, which is altered and moves ([WatermarkClients]). Even seeds have one without
/// ([QuorumEvents]).
public final class WatermarkSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a replica set without a leader has changed",
            "a time is closed without a leader",
            "a wall clock jumps",
            "a watermark stands still",
            "a watermark stands still without a leader",
            "a write follows a watermark in other partitions",
            "cells lost with the process",
            "the power of all nodes goes");

    /// Storms do not show soon enough that three rules are needed. A late frame would have to outlive its
    /// sender's restart, and arrive within one step of a round. A node that has missed a move and still reaches
    /// the old partitions does harm in one of some hundred seeds. A move with leaders hands its time on as well
    /// (`TARGET_TAKES_TIME`).
    public static final Plan PLAN = new Plan(Rule.of(Rule.Part.WATERMARK), RARE_EVENTS, WatermarkSimulation::run)
            .tested(Rule.WATERMARK_INCLUDES_LATE_ROWS, "ClosingTest.withoutTheRuleOneReplicaAloneHasALateRow")
            .tested(
                    Rule.WATERMARK_IS_OF_ITS_TABLE,
                    "WatermarkStoryTest.withoutTheRuleTheyCloseATimeThatTheNewPartitionsDoNotKnow")
            .tested(Rule.MOVED_TABLE_KEEPS_TIME, "WatermarkStoryTest.withoutTheRuleTheyStampAWriteBelowTheWatermark");

    private WatermarkSimulation() {}

    private static SeedResult run(long seed, Rules rules) {
        return seed % 2 == 0
                ? new ClusterRun<QuorumProcess>(
                                seed, rules, (run, its) -> new QuorumCluster(run, its, QuorumEvents::new))
                        .run()
                : new ClusterRun<NodeProcess>(seed, rules, WatermarkClients::cluster).run();
    }
}
