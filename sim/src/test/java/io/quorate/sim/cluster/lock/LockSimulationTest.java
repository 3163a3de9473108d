package io.quorate.sim.cluster.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LockSimulationTest {
    private static final int SEEDS = Soak.count(1, 4);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(LockSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile lock --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        assertThat(LockSimulation.PLAN.run(1).traceHash())
                .isEqualTo(LockSimulation.PLAN.run(1).traceHash());
    }

    static List<Rule> simulated() {
        return LockSimulation.PLAN.rules();
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("lock", rule, LockSimulation.PLAN);
    }
}
