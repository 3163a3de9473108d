package io.quorate.sim.cluster.quorum;

import io.quorate.core.rule.Rule;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster with a table that has no leaders.
public final class QuorumSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a step waits for its rows",
            "a replica set without a leader has changed",
            "cells lost with the process",
            "frame doubled",
            "frame late");

    /// One rule needs a unit test: the time between the two stamps of a write is too short to be met by a read.
    public static final Plan PLAN = new Plan(
                    Rule.of(Rule.Part.QUORUM), RARE_EVENTS, ClusterRun.<QuorumProcess>runner(QuorumCluster::new))
            .tested(
                    Rule.ONLY_THE_LAST_STAMP_COUNTS,
                    "QuorumReplicaTest.withoutTheRuleAWriteIsAcknowledgedThatNobodyElseHas");

    private QuorumSimulation() {}
}
