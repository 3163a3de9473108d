package io.quorate.sim.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sim.run.SeedResult;
import org.junit.jupiter.api.Test;

class AdminSimulationTest {
    @Test
    void aSeedIsCleanAndGivesTheSameTraceTwice() {
        SeedResult result = AdminSimulation.PLAN.run(1);
        assertThat(result.violation())
                .as("./quorate sim --profile admin --seed 1")
                .isEmpty();
        assertThat(result.counts()).containsKeys(Arrivals.REFUSED, Readiness.BEHIND);
        assertThat(AdminSimulation.PLAN.run(1).traceHash()).isEqualTo(result.traceHash());
    }
}
