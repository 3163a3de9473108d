package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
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
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The storms of `./quorate mutants`, with each seed as a test of its own, so that PIT runs only the seeds
/// that reach a mutant. The class's name does not end in `Test`, so that Maven does not run it.
class ShortStorms {
    /// The first seeds of the profiles in the property `quorate.storms`, such as `log=3,transactions=1`.
    static List<Arguments> seeds() {
        List<Arguments> seeds = new ArrayList<>();
        for (String storm : System.getProperty("quorate.storms", "").split(",", -1)) {
            String[] parts = storm.split("=", -1);
            for (long seed = 1; seed <= Long.parseLong(parts[1]); seed++) seeds.add(Arguments.of(parts[0], seed));
        }
        return seeds;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void findsNoViolation(String profile, long seed) {
        assertThat(run(profile, seed).violation()).isEmpty();
    }

    /// `sim/mutants.sh` reads the names of the profiles from this switch.
    private static SeedResult run(String profile, long seed) {
        return switch (profile) {
            case "node" -> Simulation.PLAN.run(seed);
            case "membership" -> MembershipStorm.run(seed, Rules.ALL);
            case "log" -> ClusterSimulation.PLAN.run(seed);
            case "commands" -> CommandSimulation.PLAN.run(seed);
            case "tables" -> TableSimulation.PLAN.run(seed);
            case "quorum" -> QuorumSimulation.PLAN.run(seed);
            case "watermark" -> WatermarkSimulation.PLAN.run(seed);
            case "lock" -> LockSimulation.PLAN.run(seed);
            case "once" -> OnceSimulation.PLAN.run(seed);
            case "session" -> SessionSimulation.PLAN.run(seed);
            case "transactions" -> TransactionSimulation.PLAN.run(seed);
            case "moves" -> MoveSimulation.PLAN.run(seed);
            case "feed" -> FeedSimulation.PLAN.run(seed);
            case "programs" -> ProgramSimulation.PLAN.run(seed);
            case "clocks" -> ClockSimulation.PLAN.run(seed);
            case "outage" -> OutageSimulation.PLAN.run(seed);
            case "admin" -> AdminSimulation.PLAN.run(seed);
            case "all" -> AllSimulation.PLAN.run(seed);
            default -> throw new IllegalArgumentException("--storms: there is no profile '" + profile + "'");
        };
    }
}
