package io.quorate.sim.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SessionSimulationTest {
    private static final int SEEDS = Soak.count(1, 2);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(SessionSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile session --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        assertThat(SessionSimulation.PLAN.run(1).traceHash())
                .isEqualTo(SessionSimulation.PLAN.run(1).traceHash());
    }

    static Stream<Rule> simulated() {
        return SessionSimulation.PLAN.rules().stream()
                .filter(rule -> !SessionSimulation.PLAN.unitTested().containsKey(rule))
                .filter(KnownSeeds::isSought);
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("session", rule, SessionSimulation.PLAN);
    }
}
