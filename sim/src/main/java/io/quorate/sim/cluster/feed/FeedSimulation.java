package io.quorate.sim.cluster.feed;

import io.quorate.core.log.LeaseTerms;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.moves.Reshaping;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.transactions.CommitFaults;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import java.util.List;
import java.util.stream.Stream;

/// Runs seeds of a cluster with a change feed, whose table splits and moves under faults.
public final class FeedSimulation {
    private static final long STORM_NANOS_MIN = 30_000_000_000L;

    private static final List<String> RARE_EVENTS = Stream.concat(
                    Stream.of(FeedWorkload.SCANNED, Reshaping.SPLIT, Reshaping.RELOCATED),
                    Stream.of("put", "patch", "changed", "del", "expired", "flush")
                            .map(kind -> FeedWorkload.EVENT + kind))
            .toList();

    /// Stories test the rules that need a rare order of events.
    public static final Plan PLAN = new Plan(
                    Rule.of(Rule.Part.FEED), RARE_EVENTS, ClusterRun.runner(FeedSimulation::cluster, STORM_NANOS_MIN))
            .tested(
                    List.of(
                            Rule.EVENTS_OUTLIVE_FLUSH,
                            Rule.FAR_STAMP_IS_REFUSED,
                            Rule.GAP_IS_REPORTED,
                            Rule.SHARE_KNOWS_FEEDS,
                            Rule.SHARING_KNOWS_FEEDS,
                            Rule.FEED_AWAITS_OLD_HOLDS),
                    "FeedStoryTest.aStoryFailsWithoutItsRule");

    /// Far enough to reorder stamps. Some clocks are then further apart than `max-clock-skew`.
    private static final long WALL_OFF_NANOS_MAX = 300_000_000;

    private FeedSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        Chance chance = run.chance().split();
        var clocks = new NodeCluster.Clocks(WALL_OFF_NANOS_MAX, true, LeaseTerms.NONE);
        var cluster = new NodeCluster(run, rules, Draws.founding(chance, Draws.nodeCount(chance), 4), clocks)
                .with(new Reshaping(run))
                .with(new Convergence(run))
                .with(new FeedWorkload(run));
        if (chance.oneIn(2)) cluster.with(new CommitFaults(run));
        return cluster.withHeadStart();
    }
}
