package io.quorate.sim.cluster.quorum;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.SeedResult;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// Runs seeds of a cluster with a table that has no leaders.
public final class QuorumSimulation {
    /// Rare events that must each happen somewhere in a thousand seeds.
    public static final List<String> RARE_EVENTS = List.of(
            "a step waits for its rows",
            "a replica set without a leader has changed",
            "cells lost with the process",
            "frame doubled",
            "frame late");

    /// The rules that this simulation tests.
    public static final List<Rule> RULES = Rule.of(Rule.Part.QUORUM);

    /// Rules that storms do not show to be needed soon enough, each with the test that fails without the rule. The time
    /// between the two stamps of a write is too short to be met by a read.
    public static final Map<Rule, String> UNIT_TESTED = Collections.singletonMap(
            Rule.ONLY_THE_LAST_STAMP_COUNTS, "QuorumReplicaTest.withoutTheRuleAWriteIsAcknowledgedThatNobodyElseHas");

    private QuorumSimulation() {}

    /// Runs one seed with every rule in force. The same seed gives the same result.
    public static SeedResult run(long seed) {
        return run(seed, Rules.ALL);
    }

    /// Runs one seed with one rule switched off.
    public static SeedResult runWithout(Rule rule, long seed) {
        return run(seed, Rules.without(rule));
    }

    private static SeedResult run(long seed, Rules rules) {
        return new ClusterRun<QuorumProcess>(
                        seed, run -> new QuorumCluster(run, run.faults().in(rules)))
                .run();
    }
}
