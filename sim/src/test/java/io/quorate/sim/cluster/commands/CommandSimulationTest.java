package io.quorate.sim.cluster.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import io.quorate.sim.run.SeedResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CommandSimulationTest {
    private static final int SEEDS = Soak.count(1, 20);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnythingWrong() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            SeedResult result = CommandSimulation.PLAN.run(seed);
            assertThat(result.violation()).as("seed %d", seed).isEmpty();
        }
    }

    /// Reads are prompt, while nine epochs in seven seconds keep a waiter from writing.
    @Test
    @Tag("seeds")
    void aWaiterThatEpochsInterruptDoesNotCountAsAsleep() {
        assertThat(CommandSimulation.PLAN.run(-514347699358989898L).violation()).isEmpty();
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        for (long seed = 5; seed <= 7; seed++) {
            assertThat(CommandSimulation.PLAN.run(seed).traceHash())
                    .isEqualTo(CommandSimulation.PLAN.run(seed).traceHash());
        }
    }

    /// Some rules only; `./quorate sim --profile commands --mutations` tries all of them.
    @ParameterizedTest
    @EnumSource(
            names = {
                "NEWEST_IS_ON_TOP",
                "APPLY_AFTER_COMMIT",
                "REPLY_SAW_HELD",
                "FETCH_YIELDS_TO_WRITE",
                "WAITER_REPLY_IS_STORED",
                "WAIT_ENDS_AT_LEADER",
                "WAIT_STAYS_FORWARDED",
                "WAITER_IS_PRESENT",
                "WRITE_WAKES_WAITS",
                "LOST_CHANGE_DROPS_ALL",
                "EARLY_DROP_IS_REPEATED"
            })
    @Tag("slow")
    @Tag("rules")
    void aPlantedBugIsFound(Rule rule) {
        KnownSeeds.assertCaught("commands", rule, CommandSimulation.PLAN);
    }
}
