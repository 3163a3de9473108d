package io.quorate.sim.cluster.moves;

import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.lock.LockClients;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Waiters;
import io.quorate.sim.cluster.once.OnceClients;
import io.quorate.sim.cluster.session.SessionWorkload;
import io.quorate.sim.cluster.transactions.AppendWorkload;
import io.quorate.sim.cluster.transactions.BankWorkload;
import io.quorate.sim.cluster.transactions.MoveWorkload;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster whose keys keep moving between partitions, with faults at each step of a move.
public final class MoveSimulation {
    private static final long STORM_NANOS_MIN = 30_000_000_000L;

    private static final List<String> RARE_EVENTS = List.of(
            Reshaping.SPLIT,
            Reshaping.MERGED,
            Reshaping.RELOCATED,
            Reshaping.STRUCK,
            SteadyWrites.CAUGHT_UP,
            RangeWorkload.LISTED,
            RangeWorkload.FLUSHED,
            SaltWorkload.SUMMED,
            Waiters.SERVED,
            "a snapshot is switched in",
            "the power of all nodes goes");

    /// Stories test the rules that are about time, or need a rare replica set.
    public static final Plan PLAN = new Plan(
                    Rule.of(Rule.Part.MOVE), RARE_EVENTS, ClusterRun.runner(MoveSimulation::cluster, STORM_NANOS_MIN))
            .tested(
                    List.of(Rule.NEW_TABLE_HAS_ALL_COPIES, Rule.SHORT_SET_GROWS_AT_ONCE, Rule.REMOVAL_KEEPS_COPIES),
                    "CopyStoryTest.aStoryFailsWithoutItsRule")
            .tested(Rule.WATCH_LEAVES_WITH_KEY, "WatchStoryTest.aKeyThatComesBackHasNotEscapedItsWatch")
            .tested(Rule.WATCH_AWAITS_MOVE, "SplitStoryTest.theWatchesOfAMoveThatWasGivenUpDoNotCount")
            .tested(Rule.WATCH_NEEDS_SAME_LOG, "SplitStoryTest.theWatchesOfAHandOverThatWasGivenUpDoNotCount");

    private MoveSimulation() {}

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        Chance chance = run.chance().split();
        var cluster = (Math.floorMod(run.seed(), 4) == 0 ? underSteadyWrites(run, rules) : new NodeCluster(run, rules))
                .with(new Reshaping(run))
                .with(new Waiters(run, RangeWorkload.TABLE))
                .with(new Convergence(run))
                .with(new RangeWorkload(run));
        if (chance.oneIn(3)) cluster.with(new SaltWorkload(run));
        if (chance.oneIn(3)) cluster.with(new AppendWorkload(run));
        if (chance.oneIn(3)) cluster.with(new BankWorkload(run, true));
        if (chance.oneIn(3)) cluster.with(new MoveWorkload(run));
        if (chance.oneIn(3)) cluster.with(new OnceClients(run));
        if (chance.oneIn(3)) cluster.with(new SessionWorkload(run, false));
        if (chance.oneIn(3)) cluster.with(new LockClients(run, false, false));
        if (chance.oneIn(2)) cluster.with(new ScriptWorkload(run));
        return cluster.withHeadStart();
    }

    private static NodeCluster underSteadyWrites(ClusterRun<NodeProcess> run, Rules rules) {
        NodeCluster.Clocks clocks = NodeCluster.Clocks.WRONG;
        return new NodeCluster(
                        run,
                        rules,
                        Draws.founding(run.chance(), Draws.nodeCount(run.chance()), 2),
                        clocks,
                        RouteConfig.DEFAULT,
                        chance -> SteadyWrites.withShortLogs(Draws.node(chance, clocks.leases())))
                .with(new SteadyWrites(run));
    }
}
