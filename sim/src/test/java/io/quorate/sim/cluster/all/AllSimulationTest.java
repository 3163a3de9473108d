package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import io.quorate.sim.cluster.admin.LibraryWorkload;
import io.quorate.sim.cluster.admin.UserWorkload;
import io.quorate.sim.run.SeedResult;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AllSimulationTest {
    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSeedFindsAnything() {
        for (long seed = 1; seed <= Soak.count(1, 3); seed++) {
            assertThat(AllSimulation.PLAN.run(seed).violation())
                    .as("./quorate sim --profile all --seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void aSeedWithEveryWorkloadIsCleanAndGivesTheSameTraceTwice() {
        SeedResult result = AllSimulation.PLAN.run(8);
        assertThat(result.violation()).isEmpty();
        assertThat(result.counts())
                .containsKeys(
                        AllSimulation.EVERYTHING,
                        ExportWorkload.READ,
                        ExportWorkload.BACKED_UP,
                        LibraryWorkload.CHANGED,
                        UserWorkload.CHANGED);
        assertThat(AllSimulation.PLAN.run(8).traceHash()).isEqualTo(result.traceHash());
    }

    static Stream<Rule> simulated() {
        return AllSimulation.PLAN.rules().stream()
                .filter(rule -> !AllSimulation.PLAN.unitTested().containsKey(rule));
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aMissingRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("all", rule, AllSimulation.PLAN);
    }

    /// The periodic work of a cache falls between two reigns, on a node that is a follower afterwards.
    @Test
    @Tag("slow")
    void aFollowerDoesNotKeepItsOwnSizeOfACache() {
        assertThat(AllSimulation.PLAN.run(-7172200359721171340L).violation()).isEmpty();
    }

    /// A move copies a lock in the millisecond in which its partition gives it out again.
    @Test
    @Tag("seeds")
    void aCopyIsNotTakenForAWriteOfTheSameTime() {
        assertThat(AllSimulation.runWithOneShard(7354978285108227954L).violation())
                .isEmpty();
    }

    /// The network reorders frames even in the calm, and a distant node is to get its vote under load.
    @Test
    @Tag("seeds")
    void aDistantVoterIsAddedOverLinksThatKeepTheirOrder() {
        assertThat(AllSimulation.PLAN.run(8299948477573965983L).violation()).isEmpty();
    }

    @Test
    @Tag("seeds")
    void aMachineThatJoinsInTheCalmHasSoundDisks() {
        assertThat(AllSimulation.runWithOneShard(-408656969636108109L).violation())
                .isEmpty();
    }
}
