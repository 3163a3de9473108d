package io.quorate.cli.seeds;

import io.quorate.core.rule.Rule;
import io.quorate.sim.Simulation;
import io.quorate.sim.cluster.admin.AdminSimulation;
import io.quorate.sim.cluster.all.AllSimulation;
import io.quorate.sim.cluster.clocks.ClockSimulation;
import io.quorate.sim.cluster.commands.CommandSimulation;
import io.quorate.sim.cluster.feed.FeedSimulation;
import io.quorate.sim.cluster.lock.LockSimulation;
import io.quorate.sim.cluster.log.ClusterSimulation;
import io.quorate.sim.cluster.moves.MoveSimulation;
import io.quorate.sim.cluster.once.OnceSimulation;
import io.quorate.sim.cluster.outage.OutageSimulation;
import io.quorate.sim.cluster.programs.ProgramSimulation;
import io.quorate.sim.cluster.quorum.QuorumSimulation;
import io.quorate.sim.cluster.session.SessionSimulation;
import io.quorate.sim.cluster.tables.TableSimulation;
import io.quorate.sim.cluster.transactions.TransactionSimulation;
import io.quorate.sim.cluster.watermark.WatermarkSimulation;
import io.quorate.sim.run.SeedResult;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;

/// The simulations that `quorate sim` can run.
@SuppressWarnings("ImmutableEnumChecker") // lists that nobody changes, and functions without state
public enum Profile {
    /// A single node: commands, shard, storage path.
    NODE(
            Rule.of(Rule.Part.NODE),
            Simulation.RARE_EVENTS,
            Simulation.UNIT_TESTED,
            Simulation::run,
            Simulation::runWithout),
    /// A cluster: the replication of logs.
    LOG(
            ClusterSimulation.RULES,
            ClusterSimulation.RARE_EVENTS,
            ClusterSimulation.UNIT_TESTED,
            ClusterSimulation::run,
            ClusterSimulation::runWithout),
    /// A cluster whose nodes run commands: shards above replicas.
    COMMANDS(
            CommandSimulation.RULES,
            CommandSimulation.RARE_EVENTS,
            Map.of(),
            CommandSimulation::run,
            CommandSimulation::runWithout),
    /// A cluster with its own control plane, whose tables are created, altered and dropped while their keys are used.
    TABLES(
            TableSimulation.RULES,
            TableSimulation.RARE_EVENTS,
            Map.of(),
            TableSimulation::run,
            TableSimulation::runWithout),
    /// A cluster with a table that has no leaders.
    QUORUM(
            QuorumSimulation.RULES,
            QuorumSimulation.RARE_EVENTS,
            QuorumSimulation.UNIT_TESTED,
            QuorumSimulation::run,
            QuorumSimulation::runWithout),
    /// A cluster whose watermarks are asked for all the time, of a table with leaders or without.
    WATERMARK(
            WatermarkSimulation.RULES,
            WatermarkSimulation.RARE_EVENTS,
            WatermarkSimulation.UNIT_TESTED,
            WatermarkSimulation::run,
            WatermarkSimulation::runWithout),
    /// A cluster whose clients contend for locks.
    LOCK(LockSimulation.RULES, LockSimulation.RARE_EVENTS, Map.of(), LockSimulation::run, LockSimulation::runWithout),
    /// A cluster whose clients read causally from any copy.
    SESSION(
            SessionSimulation.RULES,
            SessionSimulation.RARE_EVENTS,
            SessionSimulation.UNIT_TESTED,
            SessionSimulation::run,
            SessionSimulation::runWithout),
    /// A cluster whose clients repeat their writes under `ONCE`.
    ONCE(OnceSimulation.RULES, OnceSimulation.RARE_EVENTS, Map.of(), OnceSimulation::run, OnceSimulation::runWithout),
    /// A cluster whose clients use keys of several partitions at once.
    TRANSACTIONS(
            TransactionSimulation.RULES,
            TransactionSimulation.RARE_EVENTS,
            TransactionSimulation.UNIT_TESTED,
            TransactionSimulation::run,
            TransactionSimulation::runWithout),
    /// A cluster whose partitions split and merge, and whose tables change their placement.
    MOVES(
            MoveSimulation.RULES,
            MoveSimulation.RARE_EVENTS,
            MoveSimulation.UNIT_TESTED,
            MoveSimulation::run,
            MoveSimulation::runWithout),
    /// A cluster with a change feed, whose table splits and moves.
    FEED(
            FeedSimulation.RULES,
            FeedSimulation.RARE_EVENTS,
            FeedSimulation.UNIT_TESTED,
            FeedSimulation::run,
            FeedSimulation::runWithout),
    /// A cluster that must answer generated programs as one Redis does.
    PROGRAMS(
            ProgramSimulation.RULES,
            ProgramSimulation.RARE_EVENTS,
            ProgramSimulation.UNIT_TESTED,
            ProgramSimulation::run,
            ProgramSimulation::runWithout),
    /// A cluster that loses nodes for good, so that tables lose their majority.
    OUTAGE(
            OutageSimulation.RULES,
            OutageSimulation.RARE_EVENTS,
            Map.of(),
            OutageSimulation::run,
            OutageSimulation::runWithout),
    /// Clusters of each kind whose clocks go wrong.
    CLOCKS(
            ClockSimulation.RULES,
            ClockSimulation.RARE_EVENTS,
            Map.of(),
            ClockSimulation::run,
            ClockSimulation::runWithout),
    /// Whole nodes with careless operators, diagnostics and upgrades.
    ADMIN(
            AdminSimulation.RULES,
            AdminSimulation.RARE_EVENTS,
            Map.of(),
            AdminSimulation::run,
            AdminSimulation::runWithout),
    /// Whole nodes with the real control plane, under all workloads and faults.
    ALL(
            AllSimulation.RULES,
            AllSimulation.RARE_EVENTS,
            AllSimulation.UNIT_TESTED,
            AllSimulation::run,
            AllSimulation::runWithout);

    private final List<Rule> rules;
    private final List<String> rareEvents;
    private final Map<Rule, String> unitTested;
    private final LongFunction<SeedResult> simulation;
    private final MutationTable.Mutant mutant;

    Profile(
            List<Rule> rules,
            List<String> rareEvents,
            Map<Rule, String> unitTested,
            LongFunction<SeedResult> simulation,
            MutationTable.Mutant mutant) {
        this.rules = rules;
        this.rareEvents = rareEvents;
        this.unitTested = unitTested;
        this.simulation = simulation;
        this.mutant = mutant;
    }

    /// Runs one seed with every rule in force.
    SeedResult run(long seed) {
        return simulation.apply(seed);
    }

    /// Runs one seed with one rule switched off.
    SeedResult runWithout(Rule rule, long seed) {
        return mutant.run(rule, seed);
    }

    /// The rules that this profile tests.
    public List<Rule> rules() {
        return rules;
    }

    /// Events that must happen in some of many seeds.
    List<String> rareEvents() {
        return rareEvents;
    }

    /// The unit tests for rules that no seed can show to be needed.
    Map<Rule, String> unitTested() {
        return unitTested;
    }

    /// The name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The command line that runs this profile, without the choice of seeds.
    String command() {
        return this == NODE ? "./quorate sim" : "./quorate sim --profile " + this;
    }
}
