package io.quorate.sim.cluster.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.run.SeedResult;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TableSimulationTest {
    private static final int SEEDS = Soak.count(1, 10);
    /// Number of seeds within which a planted bug must be caught.
    private static final int MUTATION_SEEDS_MAX = 500;

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnythingWrong() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            SeedResult result = TableSimulation.run(seed);
            assertThat(result.violation()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        assertThat(TableSimulation.run(3).traceHash())
                .isEqualTo(TableSimulation.run(3).traceHash());
    }

    @Test
    @Tag("slow")
    @Tag("rules")
    void aTableThatOpensBeforeEveryPartitionHasClosedIsFound() {
        assertThat(LongStream.rangeClosed(1, MUTATION_SEEDS_MAX)
                        .anyMatch(seed -> TableSimulation.runWithout(Rule.TABLE_OPENS_AFTER_CLOSE, seed)
                                .violation()
                                .isPresent()))
                .isTrue();
    }
}
