package io.quorate.cli.seeds;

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
import io.quorate.sim.run.Plan;
import java.util.Locale;

/// The simulations that `quorate sim` can run.
@SuppressWarnings("ImmutableEnumChecker") // lists that nobody changes, and functions without state
public enum Profile {
    /// A single node: commands, shard, storage path.
    NODE(Simulation.PLAN),
    /// A cluster: the replication of logs.
    LOG(ClusterSimulation.PLAN),
    /// A cluster whose nodes run commands: shards above replicas.
    COMMANDS(CommandSimulation.PLAN),
    /// A cluster with its own control plane, whose tables are created, altered and dropped while their keys are used.
    TABLES(TableSimulation.PLAN),
    /// A cluster with a table that has no leaders.
    QUORUM(QuorumSimulation.PLAN),
    /// A cluster whose watermarks are asked for all the time, of a table with leaders or without.
    WATERMARK(WatermarkSimulation.PLAN),
    /// A cluster whose clients contend for locks.
    LOCK(LockSimulation.PLAN),
    /// A cluster whose clients read causally from any copy.
    SESSION(SessionSimulation.PLAN),
    /// A cluster whose clients repeat their writes under `ONCE`.
    ONCE(OnceSimulation.PLAN),
    /// A cluster whose clients use keys of several partitions at once.
    TRANSACTIONS(TransactionSimulation.PLAN),
    /// A cluster whose partitions split and merge, and whose tables change their placement.
    MOVES(MoveSimulation.PLAN),
    /// A cluster with a change feed, whose table splits and moves.
    FEED(FeedSimulation.PLAN),
    /// A cluster that must answer generated programs as one Redis does.
    PROGRAMS(ProgramSimulation.PLAN),
    /// A cluster that loses nodes for good, so that tables lose their majority.
    OUTAGE(OutageSimulation.PLAN),
    /// Clusters of each kind whose clocks go wrong.
    CLOCKS(ClockSimulation.PLAN),
    /// Whole nodes with careless operators, diagnostics and upgrades.
    ADMIN(AdminSimulation.PLAN),
    /// Whole nodes with the real control plane, under all workloads and faults.
    ALL(AllSimulation.PLAN);

    private final Plan plan;

    Profile(Plan plan) {
        this.plan = plan;
    }

    /// The rules that this profile tests, and how it runs a seed.
    public Plan plan() {
        return plan;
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
