package io.quorate.sim.cluster.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import io.quorate.sim.run.SeedResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TableSimulationTest {
    private static final int SEEDS = Soak.count(1, 10);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnythingWrong() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            SeedResult result = TableSimulation.PLAN.run(seed);
            assertThat(result.violation()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        assertThat(TableSimulation.PLAN.run(3).traceHash())
                .isEqualTo(TableSimulation.PLAN.run(3).traceHash());
    }

    @Test
    @Tag("slow")
    @Tag("rules")
    void aTableThatOpensBeforeEveryPartitionHasClosedIsFound() {
        KnownSeeds.assertCaught("tables", Rule.TABLE_OPENS_AFTER_CLOSE, TableSimulation.PLAN);
    }
}
