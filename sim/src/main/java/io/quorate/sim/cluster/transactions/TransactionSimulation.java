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
import io.quorate.sim.run.SeedResult;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Runs seeds of a cluster whose clients use keys of several partitions at once, with faults at each step of a commit.
public final class TransactionSimulation {
    /// Rare events that must each happen somewhere in a thousand seeds.
    public static final List<String> RARE_EVENTS = List.of(
            AppendWorkload.WATCHED,
            BankWorkload.BACKED_UP,
            BankWorkload.SNAPSHOT,
            CommitFaults.STRUCK,
            MoveWorkload.POPPED,
            MoveWorkload.RENAMED,
            "a snapshot is switched in",
            "the power of all nodes goes");

    /// The rules that this simulation tests.
    public static final List<Rule> RULES = Rule.of(Rule.Part.TRANSACTION);

    /// Rules that only a story tests, each with its name.
    public static final Map<Rule, String> UNIT_TESTED = Collections.unmodifiableMap(unitTested());

    private static final long STORM_NANOS_MIN = 30_000_000_000L;
    /// Time in which a cluster forms, and creates a table.
    private static final long HEAD_START_NANOS = 4_000_000_000L;

    private TransactionSimulation() {}

    private static Map<Rule, String> unitTested() {
        Map<Rule, String> tests = new EnumMap<>(Rule.class);
        tests.put(Rule.ABORT_IS_CONFIRMED, "TransactionStoryTest.aDeposedHomeAbortsNothing");
        tests.put(Rule.INTENT_HOLDS_PIECES, "SpanningBuildStoryTest.theSweepSparesThePiecesOfAnIntent");
        tests.put(Rule.PREBUILT_FROM_SAME_INPUTS, "SpanningBuildStoryTest.aRunWithOtherInputsBuildsItsOwnValue");
        tests.put(Rule.CHANGE_RESTARTS_BUILD, "SpanningBuildStoryTest.aFlushOnEitherSideRestartsTheBuild");
        tests.put(Rule.WRITER_AWAITS_BUILD, "SpanningBuildStoryTest.aBuildEndsBesideASteadyWriter");
        tests.put(Rule.WAITERS_TAKE_TURNS, "TurnStoryTest.aStoryFailsWithoutItsRule");
        tests.put(Rule.ALL_KEYS_ARE_HELD, "WholeHoldStoryTest.noKeyAppearsUnderATransaction");
        tests.put(Rule.WHOLE_HOLDS_SHARE_LAYOUT, "WholeHoldStoryTest.aNodeThatMissesAPartitionCountsNothing");
        tests.put(Rule.CUT_PAUSES_ALL, "TransactionStoryTest.aCutHasNoEffectWithoutItsCause");
        tests.put(Rule.REPLY_AWAITS_STAMP, "CommitWaitStoryTest.aLaterWriteHasTheHigherStamp");
        tests.put(
                Rule.CONTRADICTED_BOUND_REFUSES,
                "CommitWaitStoryTest.writesAreRefusedWhileMeasurementsContradictTheBound");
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
        return new ClusterRun<NodeProcess>(
                        seed,
                        run -> new NodeCluster(run, run.faults().in(rules))
                                .with(new AppendWorkload(run))
                                .with(() -> run.runUntil(HEAD_START_NANOS))
                                .with(() -> {
                                    if (Math.floorMod(seed, 5) == 4) orderByKey(run);
                                })
                                .with(new Waiters(run))
                                .with(new Convergence(run))
                                .with(new BankWorkload(run, true))
                                .with(new MoveWorkload(run))
                                .with(new CommitFaults(run)))
                .run(STORM_NANOS_MIN, 0);
    }

    /// Asks for the order of upgraded clusters, under which only T12 keeps a transaction in its place.
    private static void orderByKey(ClusterRun<NodeProcess> run) {
        var wish = new Rearrangement.OrderPipelines(PipelineOrder.KEY);
        run.fleet()
                .processes()
                .filter(NodeProcess::admitsClients)
                .forEach(process ->
                        process.life().after(0, () -> process.node().members().ask(wish, _ -> {})));
    }
}
