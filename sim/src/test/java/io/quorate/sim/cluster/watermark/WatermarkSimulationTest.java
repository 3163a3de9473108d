package io.quorate.sim.cluster.watermark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WatermarkSimulationTest {
    private static final int SEEDS = Soak.count(1, 6);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(WatermarkSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile watermark --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        assertThat(WatermarkSimulation.PLAN.run(1).traceHash())
                .isEqualTo(WatermarkSimulation.PLAN.run(1).traceHash());
    }

    static Stream<Rule> simulated() {
        return WatermarkSimulation.PLAN.rules().stream()
                .filter(rule -> !WatermarkSimulation.PLAN.unitTested().containsKey(rule))
                .filter(KnownSeeds::isSought);
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("watermark", rule, WatermarkSimulation.PLAN);
    }
}
