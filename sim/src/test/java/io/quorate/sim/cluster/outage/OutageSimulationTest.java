package io.quorate.sim.cluster.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OutageSimulationTest {
    private static final int SEEDS = Soak.count(1, 3);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(OutageSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile outage --seed %d", seed)
                    .isEmpty();
        }
    }

    /// A node that has dropped its copy is the only survivor, and begins the log anew.
    @Test
    @Tag("slow")
    void aPartitionIsRebuiltOnAFormerReplica() {
        assertThat(OutageSimulation.PLAN.run(6).violation()).isEmpty();
    }

    static Stream<Rule> simulated() {
        return OutageSimulation.PLAN.rules().stream();
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("outage", rule, OutageSimulation.PLAN);
    }
}
