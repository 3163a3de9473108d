package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sim.run.SeedResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulationTest {
    @Test
    @Tag("slow")
    void theSameSeedTwiceIsTheSameRun() {
        for (long seed = 100; seed < 104; seed++) {
            assertThat(Simulation.PLAN.run(seed)).isEqualTo(Simulation.PLAN.run(seed));
        }
    }

    @Test
    void twoSeedsAreTwoRuns() {
        assertThat(Simulation.PLAN.run(1).traceHash())
                .isNotEqualTo(Simulation.PLAN.run(2).traceHash());
    }

    @Test
    @Tag("slow")
    void aRunIsLongAndHard() {
        for (long seed = 200; seed < 205; seed++) {
            SeedResult result = Simulation.PLAN.run(seed);
            assertThat(result.simulatedNanos()).isGreaterThanOrEqualTo(30_000_000_000L);
            assertThat(result.operations()).isGreaterThanOrEqualTo(500);
            assertThat(result.faults()).isGreaterThanOrEqualTo(5);
        }
    }

    /// In this seed a slow store answers a write almost 5 s after the clients have stopped, just before a bit rots.
    @Test
    void aLateAnswerBeforeTheFaultOfRotIsNotLost() {
        SeedResult result = Simulation.PLAN.run(-3060690396174523343L);
        assertThat(result.counts()).containsKey("a bit rots");
        assertThat(result.violation()).isEmpty();
    }
}
