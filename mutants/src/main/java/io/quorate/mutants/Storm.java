package io.quorate.mutants;

import io.quorate.core.rule.Rules;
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
import io.quorate.sim.membership.MembershipStorm;
import io.quorate.sim.run.SeedResult;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The simulated worlds. Each seed of a world is a test.
enum Storm {
    NODE,
    MEMBERSHIP,
    LOG,
    COMMANDS,
    TABLES,
    QUORUM,
    WATERMARK,
    LOCK,
    ONCE,
    SESSION,
    TRANSACTIONS,
    MOVES,
    FEED,
    PROGRAMS,
    CLOCKS,
    OUTAGE,
    ADMIN,
    ALL;

    private static final String PREFIX = "seed:";

    /// The 200 seeds that must reach every guard: the first of some worlds.
    static List<String> reaching() {
        var counts = new EnumMap<>(
                Map.of(LOG, 35, COMMANDS, 10, QUORUM, 25, WATERMARK, 6, CLOCKS, 8, OUTAGE, 16, ADMIN, 70, ALL, 30));
        return counts.entrySet().stream()
                .flatMap(count -> tests(List.of(count.getKey()), count.getValue()).stream())
                .toList();
    }

    /// Tests with the seeds 1 to `seeds` of some worlds.
    static List<String> tests(List<Storm> storms, int seeds) {
        List<String> tests = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            for (Storm storm : storms) tests.add(PREFIX + storm + ":" + seed);
        }
        return tests;
    }

    static boolean isStorm(String test) {
        return test.startsWith(PREFIX);
    }

    /// Runs the test of a seed.
    ///
    /// @return the violation, if there was one
    static Optional<String> run(String test) {
        String[] parts = test.split(":", -1);
        return valueOf(parts[1]).run(Long.parseLong(parts[2])).violation();
    }

    private SeedResult run(long seed) {
        return switch (this) {
            case NODE -> Simulation.run(seed);
            case MEMBERSHIP -> MembershipStorm.run(seed, Rules.ALL);
            case LOG -> ClusterSimulation.run(seed);
            case COMMANDS -> CommandSimulation.run(seed);
            case TABLES -> TableSimulation.run(seed);
            case QUORUM -> QuorumSimulation.run(seed);
            case WATERMARK -> WatermarkSimulation.run(seed);
            case LOCK -> LockSimulation.run(seed);
            case ONCE -> OnceSimulation.run(seed);
            case SESSION -> SessionSimulation.run(seed);
            case TRANSACTIONS -> TransactionSimulation.run(seed);
            case MOVES -> MoveSimulation.run(seed);
            case FEED -> FeedSimulation.run(seed);
            case PROGRAMS -> ProgramSimulation.run(seed);
            case CLOCKS -> ClockSimulation.run(seed);
            case OUTAGE -> OutageSimulation.run(seed);
            case ADMIN -> AdminSimulation.run(seed);
            case ALL -> AllSimulation.run(seed);
        };
    }
}
