package io.quorate.sim.cluster.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProgramSimulationTest {
    private static final int SEEDS = Soak.count(1, 3);

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(ProgramSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile programs --seed %d", seed)
                    .isEmpty();
        }
    }

    /// Two partitions of one shard create streams with the same slot and generation.
    @Test
    @Tag("seeds")
    void aGroupReadsTheEntriesOfItsOwnStream() {
        assertThat(ProgramSimulation.PLAN.run(-6851338226516976553L).violation())
                .isEmpty();
    }

    /// One transaction creates a watched key, and flushes all partitions.
    @Test
    @Tag("seeds")
    void aFlushDoesNotHideAWriteFromAWatch() {
        assertThat(ProgramSimulation.PLAN.run(-2854812316578534157L).violation())
                .isEmpty();
    }

    /// A script writes to a list that it has not named, while `MOVE` copies the list in pieces.
    @Test
    @Tag("seeds")
    void aWriteOfAScriptIsNotLostInAMove() {
        assertThat(ProgramSimulation.PLAN.run(-8442402527100273880L).violation())
                .isEmpty();
    }

    /// A deposed leader tells an `XREAD` to wait, although the stream has entries.
    @Test
    @Tag("seeds")
    void aWaitDoesNotEndWithTheNilOfADeposedLeader() {
        assertThat(ProgramSimulation.PLAN.run(-2789049553109451455L).violation())
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void theSameSeedGivesTheSameTrace() {
        assertThat(ProgramSimulation.PLAN.run(5).traceHash())
                .isEqualTo(ProgramSimulation.PLAN.run(5).traceHash());
    }

    static Stream<Rule> simulated() {
        return ProgramSimulation.PLAN.rules().stream()
                .filter(rule -> !ProgramSimulation.PLAN.unitTested().containsKey(rule))
                .filter(KnownSeeds::isSought);
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("programs", rule, ProgramSimulation.PLAN);
    }
}
