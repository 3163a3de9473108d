package io.quorate.sim.cluster.admin;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.fault.RollingUpgrade;
import io.quorate.sim.cluster.fault.SlowRounds;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of whole nodes under faults, with few clients and careless operators.
public final class AdminSimulation {
    private static final long STORM_NANOS_MIN = 30_000_000_000L;

    private static final List<String> RARE_EVENTS = List.of(
            Arrivals.REFUSED,
            Diagnostics.DISCARD_LISTED,
            Diagnostics.LOSS_LISTED,
            LargeRequests.TOO_LONG,
            MemberChanges.GIVEN_UP,
            MemberChanges.REFUSED,
            Readiness.BEHIND,
            RollingUpgrade.OUTDATED,
            RollingUpgrade.UPGRADED,
            TableChanges.REFUSED,
            UserLimits.REFUSED);

    public static final Plan PLAN = new Plan(
            List.of(Rule.LIBRARIES_CHANGE_IN_TURN),
            RARE_EVENTS,
            ClusterRun.runner(AdminSimulation::cluster, STORM_NANOS_MIN));

    private AdminSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        Chance chance = run.chance().split();
        List<Newcomer> founders = RollingUpgrade.founders(run, chance, Draws.nodeCount(chance));
        boolean isNarrow = chance.oneIn(3);
        var cluster = new NodeCluster(
                run,
                rules,
                Founding.formed(chance.next(), new Partitioning(2), founders, Preset.STRONG.table(TableName.DEFAULT)),
                new NodeCluster.Clocks(Draws.WALL_RIGHT_NANOS, true, LeaseTerms.NONE),
                isNarrow ? LargeRequests.ROUTE : RouteConfig.DEFAULT);
        var console = new Console(run);
        // The first checks wait for the last answer, and for a cluster at rest.
        cluster.with(console).with(new Convergence(run));
        cluster.with(new RollingUpgrade(run, STORM_NANOS_MIN * 2 / 3));
        cluster.with(new Readiness(run)).with(new ForeignFrames(run, console)).with(new Arrivals(run));
        cluster.with(new StrayInput(run, console));
        if (!chance.oneIn(4)) cluster.with(new MemberChanges(run, cluster, console));
        if (chance.oneIn(2)) cluster.with(new TableChanges(run, console));
        if (chance.oneIn(2)) cluster.with(new Diagnostics(run, console));
        if (chance.oneIn(2)) {
            // The first change of users differs from later ones.
            long usersNanos = chance.oneIn(2) ? 0 : STORM_NANOS_MIN / 2;
            cluster.with(new UserWorkload(run, usersNanos)).with(new UserLimits(run, console));
        }
        if (chance.oneIn(2)) cluster.with(new LibraryWorkload(run));
        if (chance.oneIn(2)) cluster.with(new SlowRounds(run, QuorumConfig.DEFAULT));
        if (isNarrow) cluster.with(new LargeRequests(run));
        return cluster.with(new UpgradeEnd(run, console));
    }
}
