package io.quorate.sim.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SessionSimulationTest {
    private static final int SEEDS = 2;

    @Test
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(SessionSimulation.run(seed).violation())
                    .as("./quorate sim --profile session --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertThat(SessionSimulation.run(1).traceHash())
                .isEqualTo(SessionSimulation.run(1).traceHash());
    }

    static Stream<Rule> simulated() {
        return SessionSimulation.RULES.stream();
    }

    @ParameterizedTest
    @MethodSource("simulated")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("session", rule, SessionSimulation::runWithout);
    }
}
