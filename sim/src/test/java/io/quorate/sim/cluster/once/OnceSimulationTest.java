package io.quorate.sim.cluster.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OnceSimulationTest {
    private static final int SEEDS = 3;

    @Test
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(OnceSimulation.run(seed).violation())
                    .as("./quorate sim --profile once --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertThat(OnceSimulation.run(1).traceHash())
                .isEqualTo(OnceSimulation.run(1).traceHash());
    }

    static Stream<Rule> simulated() {
        return OnceSimulation.RULES.stream();
    }

    @ParameterizedTest
    @MethodSource("simulated")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("once", rule, OnceSimulation::runWithout);
    }
}
