package io.quorate.sim.cluster.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TransactionSimulationTest {
    private static final int SEEDS = 3;

    @Test
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(TransactionSimulation.run(seed).violation())
                    .as("./quorate sim --profile transactions --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertThat(TransactionSimulation.run(1).traceHash())
                .isEqualTo(TransactionSimulation.run(1).traceHash());
    }

    static Stream<Rule> simulated() {
        return TransactionSimulation.RULES.stream()
                .filter(rule -> !TransactionSimulation.UNIT_TESTED.containsKey(rule));
    }

    @ParameterizedTest
    @MethodSource("simulated")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("transactions", rule, TransactionSimulation::runWithout);
    }
}
