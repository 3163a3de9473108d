package io.quorate.sim.cluster.watermark;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.quorum.QuorumCluster;
import io.quorate.sim.cluster.quorum.QuorumEvents;
import io.quorate.sim.cluster.quorum.QuorumProcess;
import io.quorate.sim.run.SeedResult;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Runs seeds of a cluster whose watermarks are asked for all the time. A watermark must never pass a write that
/// appears later.
///
/// Odd seeds have a table with leaders, which is altered and moves ([WatermarkClients]). Even seeds have one without
/// ([QuorumEvents]).
public final class WatermarkSimulation {
    /// Rare events that must each happen somewhere in a thousand seeds.
    public static final List<String> RARE_EVENTS = List.of(
            "a replica set without a leader has changed",
            "a time is closed without a leader",
            "a wall clock jumps",
            "a watermark stands still",
            "a watermark stands still without a leader",
            "a write follows a watermark in other partitions",
            "cells lost with the process",
            "the power of all nodes goes");

    /// The rules that this simulation tests.
    public static final List<Rule> RULES = Rule.of(Rule.Part.WATERMARK);

    /// Rules that storms do not show to be needed soon enough, each with the test that fails without the rule. A late
    /// frame would have to outlive its sender's restart, and arrive within one step of a round. A node that has
    /// missed a move and still reaches the old partitions does harm in one of some hundred seeds. A move with
    /// leaders hands its time on as well (`TARGET_TAKES_TIME`).
    public static final Map<Rule, String> UNIT_TESTED = Collections.unmodifiableMap(unitTested());

    private WatermarkSimulation() {}

    private static Map<Rule, String> unitTested() {
        Map<Rule, String> tests = new EnumMap<>(Rule.class);
        tests.put(Rule.WATERMARK_INCLUDES_LATE_ROWS, "ClosingTest.withoutTheRuleOneReplicaAloneHasALateRow");
        tests.put(
                Rule.WATERMARK_IS_OF_ITS_TABLE,
                "WatermarkStoryTest.withoutTheRuleTheyCloseATimeThatTheNewPartitionsDoNotKnow");
        tests.put(Rule.MOVED_TABLE_KEEPS_TIME, "WatermarkStoryTest.withoutTheRuleTheyStampAWriteBelowTheWatermark");
        return tests;
    }

    /// Runs one seed with every rule in force. The same seed gives the same result.
    public static SeedResult run(long seed) {
        return run(seed, Rules.ALL);
    }

    /// Runs one seed with one rule switched off.
    public static SeedResult runWithout(Rule rule, long seed) {
        return run(seed, Rules.without(rule));
    }

    private static SeedResult run(long seed, Rules rules) {
        return seed % 2 == 0
                ? new ClusterRun<QuorumProcess>(
                                seed, run -> new QuorumCluster(run, run.faults().in(rules), QuorumEvents::new))
                        .run()
                : new ClusterRun<NodeProcess>(
                                seed,
                                run -> new NodeCluster(run, run.faults().in(rules)).with(new WatermarkClients(run)))
                        .run();
    }
}
