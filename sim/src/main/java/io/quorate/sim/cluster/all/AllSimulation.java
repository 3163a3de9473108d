package io.quorate.sim.cluster.all;

import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.admin.Console;
import io.quorate.sim.cluster.admin.Diagnostics;
import io.quorate.sim.cluster.admin.ForeignFrames;
import io.quorate.sim.cluster.admin.LibraryWorkload;
import io.quorate.sim.cluster.admin.Readiness;
import io.quorate.sim.cluster.admin.StrayInput;
import io.quorate.sim.cluster.admin.TableChanges;
import io.quorate.sim.cluster.admin.UserLimits;
import io.quorate.sim.cluster.admin.UserWorkload;
import io.quorate.sim.cluster.aimed.CacheWorkload;
import io.quorate.sim.cluster.aimed.FollowerReadProbes;
import io.quorate.sim.cluster.aimed.QuotaWorkload;
import io.quorate.sim.cluster.aimed.RepairAftershocks;
import io.quorate.sim.cluster.aimed.ShardProbes;
import io.quorate.sim.cluster.aimed.StampWorkload;
import io.quorate.sim.cluster.commands.CommandWorkload;
import io.quorate.sim.cluster.commands.Deliveries;
import io.quorate.sim.cluster.commands.LeavingWorkers;
import io.quorate.sim.cluster.commands.NearCaches;
import io.quorate.sim.cluster.commands.QueueWorkers;
import io.quorate.sim.cluster.fault.Ailments;
import io.quorate.sim.cluster.fault.ClockFaults;
import io.quorate.sim.cluster.fault.Operator;
import io.quorate.sim.cluster.fault.StoreFaults;
import io.quorate.sim.cluster.feed.FeedWorkload;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.lock.LockClients;
import io.quorate.sim.cluster.moves.MoreShards;
import io.quorate.sim.cluster.moves.RangeWorkload;
import io.quorate.sim.cluster.moves.Reshaping;
import io.quorate.sim.cluster.moves.SaltWorkload;
import io.quorate.sim.cluster.moves.ScriptWorkload;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.Waiters;
import io.quorate.sim.cluster.once.OnceClients;
import io.quorate.sim.cluster.session.SessionWorkload;
import io.quorate.sim.cluster.tables.TableWorkload;
import io.quorate.sim.cluster.transactions.AppendWorkload;
import io.quorate.sim.cluster.transactions.BankWorkload;
import io.quorate.sim.cluster.transactions.CommitFaults;
import io.quorate.sim.cluster.transactions.MoveWorkload;
import io.quorate.sim.cluster.watermark.WatermarkClients;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import io.quorate.sim.run.SeedResult;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Runs seeds of whole nodes with the real control plane, under all workloads and faults.
///
/// One seed in eight has every workload. The others draw a part of them, which is cheaper, and leaves room for states
/// that a busy cluster never reaches. Four in seven have 2 to 4 shards. A new workload needs one line in [#cluster].
///
/// The number of a seed chooses its aimed faults, so that it tests the same rules whatever else changes. Every third
/// seed has `commit-wait`, and the remainder by five gives:
///
/// - 0: a cache and a quota
/// - 1: a grave ailment, and then nodes that die (1, 11, ...) or are unfit (6, 16, ...)
/// - 2: reads on followers, and new addresses
/// - 3: regions, with a distant voter (3, 23, ...) or a local quorum that moves (13, 33, ...)
/// - 4: floods, and shards that are late or stuck
///
/// By the remainder by eleven, keys are gathered by hand (8), also automatically (0), and in tables that begin whole
/// (10). Above 1,000, odd seeds and those with every workload have a change feed.
public final class AllSimulation {
    static final String EVERYTHING = "all workloads run at once";

    private static final long STORM_NANOS_MIN = 25_000_000_000L;

    private static final List<String> RARE_EVENTS = List.of(
            EVERYTHING,
            Ailments.ABSENT,
            Ailments.CONDITION + "DEAD",
            Ailments.CONDITION + "MAINTENANCE",
            Ailments.CONDITION + "REPLACED",
            Ailments.CONDITION + "SLOW",
            Ailments.DISMISSED,
            Ailments.REBORN,
            CacheWorkload.WATCHED,
            ClockFaults.AHEAD,
            ExportWorkload.BACKED_UP,
            ExportWorkload.READ,
            FloodWorkload.SHED,
            FollowerReadProbes.READ,
            GatherWorkload.AUTOMATIC,
            GatherWorkload.DISSOLVED,
            GatherWorkload.GATHERED,
            GatherWorkload.HANDED_ON,
            GatherWorkload.INTERRUPTED,
            GatherWorkload.JOINED,
            GatherWorkload.RELEASED,
            LeaderlessWorkload.READ + "CRDT",
            LeaderlessWorkload.READ + "LWW",
            LeaderlessWorkload.READ + "SIBLINGS",
            LibraryWorkload.CHANGED,
            MoreShards.RAISED,
            NewAddresses.MOVED,
            Operator.REMOVED,
            QuotaWorkload.REFUSED,
            RegionWorkload.CUT,
            RegionWorkload.FOLLOWED,
            RegionWorkload.LOCAL_READ,
            Reshaping.MERGED,
            Reshaping.RELOCATED,
            Reshaping.SPLIT,
            ShardProbes.STUCK,
            StampWorkload.REFUSED,
            StampWorkload.WAITED,
            UserWorkload.CHANGED,
            UserWorkload.DENIED,
            Waiters.SERVED,
            "a former holder is fenced",
            "a node that runs is replaced",
            "a slow script moves an amount",
            "a snapshot is switched in",
            "a table: DROP FORCE",
            "a token is handed to another client",
            "a transaction is forwarded",
            "a value is read from a client's own cache",
            "a watermark stands still",
            "an element is delivered to a waiting client",
            "an uncertain write is repeated",
            "the folder of a node is lost",
            "the power of all nodes goes",
            "the store fails");

    private static final List<Rule> RULES = Stream.concat(
                    Stream.of(Rule.LIBRARIES_CHANGE_IN_TURN, Rule.REPLY_AWAITS_STAMP, Rule.CONTRADICTED_BOUND_REFUSES),
                    Stream.of(
                                    Rule.Part.REPAIR,
                                    Rule.Part.REGION,
                                    Rule.Part.OVERLOAD,
                                    Rule.Part.CAPACITY,
                                    Rule.Part.SHARD,
                                    Rule.Part.FOLLOWER_READ,
                                    Rule.Part.GATHERING)
                            .flatMap(part -> Rule.of(part).stream()))
            .toList();

    /// Stories test the rules that need a rare order of events.
    public static final Plan PLAN = new Plan(
                    RULES, RARE_EVENTS, ClusterRun.runner(AllSimulation::cluster, STORM_NANOS_MIN))
            .tested(Rule.of(Rule.Part.GATHERING), "GatherStoryTest.aStoryFailsWithoutItsRule");

    /// Small enough that keys still expire.
    private static final long WALL_OFF_NANOS_MAX = 5_000_000_000L;

    /// The drawn time-outs of a takeover allow no more. Stories try longer ones.
    private static final long ROUND_TRIP_NANOS_MAX = 80_000_000;

    private AllSimulation() {}

    /// As [Plan#run], with one shard whatever the seed would draw.
    static SeedResult runWithOneShard(long seed) {
        return new ClusterRun<NodeProcess>(seed, run -> {
                    run.useShards(1, 1);
                    return cluster(run, run.faults().in(Rules.ALL));
                })
                .run(STORM_NANOS_MIN, 0);
    }

    private static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        long seed = run.seed();
        boolean hasEverything = seed % 8 == 0;
        boolean hasRegions = Math.floorMod(seed, 5) == 3;
        // Local quorums promise nothing about the writes of a node that is replaced.
        boolean keepsNodes = Math.floorMod(seed, 10) == 3;
        boolean hasRepairs = Math.floorMod(seed, 5) == 1;
        boolean hasDeaths = Math.floorMod(seed, 10) == 1;
        boolean hasDistantVoter = Math.floorMod(seed, 20) == 3;
        Chance chance = run.chance().split();
        if (hasEverything) run.count(EVERYTHING);
        BooleanSupplier draw = () -> hasEverything || chance.happens(0.4);
        boolean areClocksRight = seed % 3 == 0 ? Math.floorMod(seed, 4) < 2 : chance.oneIn(2);
        var leases = new LeaseTerms(chance.between(50_000_000, 300_000_000), Draws.DRIFT_PPM_MAX);
        var partitioning = new Partitioning(2);
        // A seed has its shards also without a rule, because some rules are about shards.
        boolean gainsShards = MoreShards.isDrawn(run, Rules.ALL, seed);
        Optional<LayoutPolicy> policy = GatherWorkload.policyOf(seed);
        if (policy.filter(LayoutPolicy::needsSamples).isPresent()) run.faults().divideRates(10);
        var cluster = new NodeCluster(
                run,
                rules,
                (hasRegions
                                ? RegionWorkload.founding(
                                        run,
                                        hasDistantVoter ? 5 : keepsNodes ? 7 : chance.oneOf(List.of(5, 5, 7)),
                                        partitioning.count(),
                                        chance.between(
                                                hasDistantVoter ? RegionProbes.ROUND_TRIP_NANOS_MIN : 1_000_000,
                                                ROUND_TRIP_NANOS_MAX),
                                        RegionWorkload.tables())
                                : Draws.founding(chance, Draws.nodeCount(chance), partitioning.count()))
                        .beginningWith(policy.orElse(LayoutPolicy.SPREAD)),
                new NodeCluster.Clocks(areClocksRight ? Draws.WALL_RIGHT_NANOS : WALL_OFF_NANOS_MAX, true, leases),
                RouteConfig.DEFAULT,
                its -> {
                    NodeConfig drawn = Draws.node(its, leases);
                    if (hasRepairs) return RepairAftershocks.tuned(drawn, hasDeaths);
                    return hasDistantVoter ? RegionProbes.tuned(drawn) : drawn;
                });
        // The other checks need the last answer to an operator, and a cluster at rest.
        var console = new Console(run);
        cluster.with(console);

        boolean hasTables = draw.getAsBoolean() && (hasEverything || !hasRepairs);
        boolean hasWatermarks = draw.getAsBoolean() && (hasEverything || !hasRepairs);
        // A lost folder would end the tables with one or two copies, and the writes that one replica acknowledges.
        boolean losesFolders = !hasTables && !hasWatermarks;

        boolean hasAilments = chance.oneIn(3) && !keepsNodes || hasRepairs;
        Ailments ailments = hasAilments ? new Ailments(run, cluster, losesFolders, hasRepairs) : null;
        if (ailments != null) cluster.with(ailments);
        boolean hasFeed = Math.abs(seed) > 1_000 && (seed % 2 != 0 || hasEverything);
        boolean hasMoves = draw.getAsBoolean() || gainsShards || policy.isPresent();
        if (gainsShards) cluster.with(new MoreShards(run));
        if (hasMoves) cluster.with(new Reshaping(run));
        if (policy.isPresent() || hasEverything) cluster.with(new GatherWorkload(run));
        if (hasMoves || draw.getAsBoolean()) cluster.with(new Waiters(run, RangeWorkload.TABLE));
        cluster.with(new Convergence(run));
        if (hasMoves && draw.getAsBoolean()) cluster.with(new RangeWorkload(run));
        if (hasMoves && draw.getAsBoolean()) cluster.with(new SaltWorkload(run));
        if (hasAilments && !losesFolders) cluster.with(new AvailableWorkload(run));

        if (draw.getAsBoolean()) cluster.with(new LibraryWorkload(run));
        boolean hasUsers = draw.getAsBoolean();
        if (hasUsers) cluster.with(new UserWorkload(run, 0));
        if (draw.getAsBoolean()) cluster.with(new CommandWorkload(run, partitioning));
        if (draw.getAsBoolean()) cluster.with(new Deliveries(run, partitioning));
        if (draw.getAsBoolean()) cluster.with(new QueueWorkers(run, partitioning));
        if (draw.getAsBoolean()) cluster.with(new LeavingWorkers(run, partitioning));
        if (draw.getAsBoolean()) cluster.with(new NearCaches(run, partitioning));
        if (draw.getAsBoolean()) cluster.with(new LockClients(run, areClocksRight, false));
        if (draw.getAsBoolean()) cluster.with(new SessionWorkload(run, !hasMoves));
        if (draw.getAsBoolean()) cluster.with(new OnceClients(run));
        if (draw.getAsBoolean() || hasRepairs) cluster.with(new LeaderlessWorkload(run));
        boolean hasExports = draw.getAsBoolean();
        if (hasExports) cluster.with(new ExportWorkload(run));
        if (draw.getAsBoolean()) cluster.with(new AppendWorkload(run));
        if (draw.getAsBoolean()) cluster.with(new BankWorkload(run, !hasExports));
        if (draw.getAsBoolean()) cluster.with(new MoveWorkload(run));
        if (draw.getAsBoolean()) cluster.with(new ScriptWorkload(run));
        if (draw.getAsBoolean()) cluster.with(new PublishWorkload(run));
        if (hasFeed) cluster.with(new FeedWorkload(run));
        if (hasWatermarks) cluster.with(new WatermarkClients(run));
        if (hasTables) cluster.with(new TableWorkload(run));

        // The operators of the profile admin. They hold the metadata back from nodes, so most runs have none.
        if (hasEverything || chance.oneIn(8)) {
            cluster.with(new Readiness(run))
                    .with(new ForeignFrames(run, console))
                    .with(new StrayInput(run, console));
            cluster.with(new TableChanges(run, console)).with(new Diagnostics(run, console));
            if (hasUsers) cluster.with(new UserLimits(run, console));
        }
        // Faults beside those of the Nemesis.
        boolean hasOperator = !hasAilments && !chance.oneIn(3) && !keepsNodes;
        if (hasOperator) {
            var operator = new Operator(run, cluster, rules, losesFolders);
            // Lower seeds are recorded for the rules that they catch, and keep their traces.
            if (seed % 3 == 0 && seed > 1_000) operator.changeWeights();
            cluster.with(operator);
        }
        if (hasRegions) cluster.with(new RegionWorkload(run, !hasAilments && !hasOperator));
        if (Math.floorMod(seed, 5) == 4) cluster.with(new FloodWorkload(run, rules));
        if (chance.oneIn(3)) cluster.with(new StoreFaults(run));
        if (chance.oneIn(4)) cluster.with(new CommitFaults(run));
        if (!areClocksRight && chance.oneIn(2)) cluster.with(new ClockFaults(run));
        if (seed % 3 == 0 || hasEverything) cluster.with(new StampWorkload(run, areClocksRight));
        if (Math.floorMod(seed, 5) == 0 || hasEverything)
            cluster.with(new QuotaWorkload(run)).with(new CacheWorkload(run, seed / 5));
        if (Math.floorMod(seed, 5) == 2 || hasEverything) cluster.with(new FollowerReadProbes(run));
        if (!chance.oneIn(4)) cluster.withHeadStart();
        if (Math.floorMod(seed, 5) == 4 && (gainsShards || run.shardCount() > 1)) cluster.with(new ShardProbes(run));
        // The workloads below leave nodes damaged or removed, and so come last.
        if (keepsNodes) cluster.with(new RegionProbes(run));
        if (hasRepairs && ailments != null) cluster.with(new RepairAftershocks(run, cluster, ailments, hasDeaths));
        if (Math.floorMod(seed, 5) == 2) cluster.with(new NewAddresses(run));
        return cluster;
    }
}
