package io.quorate.sim.cluster.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TransactionSimulationTest {
    private static final int SEEDS = Soak.count(1, 3);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(TransactionSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile transactions --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        assertThat(TransactionSimulation.PLAN.run(1).traceHash())
                .isEqualTo(TransactionSimulation.PLAN.run(1).traceHash());
    }

    static Stream<Rule> simulated() {
        return TransactionSimulation.PLAN.rules().stream()
                .filter(rule -> !TransactionSimulation.PLAN.unitTested().containsKey(rule));
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("transactions", rule, TransactionSimulation.PLAN);
    }
}
