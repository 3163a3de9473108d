package io.quorate.sim.cluster.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class QuorumSimulationTest {
    private static final int SEEDS = Soak.count(1, 40);

    @Test
    @Tag("slow")
    void theSameSeedTwiceIsTheSameRun() {
        for (long seed = 1; seed < 4; seed++) {
            assertThat(QuorumSimulation.PLAN.run(seed)).isEqualTo(QuorumSimulation.PLAN.run(seed));
        }
    }

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(QuorumSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile quorum --seed %d", seed)
                    .isEmpty();
        }
    }

    static Stream<Rule> simulated() {
        return QuorumSimulation.PLAN.rules().stream()
                .filter(rule -> !QuorumSimulation.PLAN.unitTested().containsKey(rule));
    }

    /// A simulator that finds nothing proves nothing.
    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("quorum", rule, QuorumSimulation.PLAN);
    }

    /// A page cannot be read while a new replica counts its rows.
    @Test
    void aNewReplicaIsFilledThoughItsCountWasInterrupted() {
        assertThat(QuorumSimulation.PLAN.run(2583473009844226894L).violation()).isEmpty();
    }

    /// The last write of a row is not acknowledged, and follows an acknowledged one of the same process.
    @Test
    void aValueThatItsOwnWriterHasReplacedNeedNotBeListed() {
        assertThat(QuorumSimulation.PLAN.run(-1684597891434492928L).violation()).isEmpty();
    }
}
