package io.quorate.sim.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.KnownSeeds;
import io.quorate.sim.run.SeedResult;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterSimulationTest {
    /// Few enough for a test; `./quorate sim` runs more.
    private static final int FRESH_SEEDS = 100;

    /// The last of these seeds has whole nodes.
    @Test
    @Tag("slow")
    void theSameSeedTwiceIsTheSameRun() {
        for (long seed = 102; seed < 105; seed++) {
            assertThat(ClusterSimulation.PLAN.run(seed)).isEqualTo(ClusterSimulation.PLAN.run(seed));
        }
    }

    @Test
    @Tag("slow")
    void twoSeedsAreTwoRuns() {
        assertThat(ClusterSimulation.PLAN.run(1).traceHash())
                .isNotEqualTo(ClusterSimulation.PLAN.run(2).traceHash());
    }

    @Test
    @Tag("slow")
    void aRunIsLongAndHard() {
        for (long seed = 200; seed < 203; seed++) {
            SeedResult result = ClusterSimulation.PLAN.run(seed);
            assertThat(result.simulatedNanos()).isGreaterThanOrEqualTo(60_000_000_000L);
            assertThat(result.operations()).isGreaterThanOrEqualTo(1_000);
            assertThat(result.faults()).isGreaterThanOrEqualTo(5);
        }
    }

    /// The search for violations in fresh seeds is the storm of `./quorate test --soak seeds`.
    @Test
    @Tag("seeds")
    void freshSeedsReachTheHardCases() {
        var seeds = new SplittableRandom(Soak.seed());
        var missing = new TreeSet<>(List.of("takeover inside a takeover", "acknowledged before commit"));
        for (int i = 0; i < FRESH_SEEDS && !missing.isEmpty(); i++) {
            SeedResult result = ClusterSimulation.PLAN.run(seeds.nextLong());
            assertThat(result.violation())
                    .as("./quorate sim --profile log --seed %d", result.seed())
                    .isEmpty();
            missing.removeAll(result.counts().keySet());
        }
        assertThat(missing).isEmpty();
    }

    static Stream<Rule> simulated() {
        return ClusterSimulation.PLAN.rules().stream()
                .filter(rule -> !ClusterSimulation.PLAN.unitTested().containsKey(rule))
                .filter(KnownSeeds::isSought);
    }

    /// A simulator that finds nothing proves nothing.
    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("slow")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("log", rule, ClusterSimulation.PLAN);
    }

    @Test
    void theTestOfEveryOtherRuleExists() throws ReflectiveOperationException {
        for (String test : ClusterSimulation.PLAN.unitTested().values()) {
            String[] classAndMethod = test.split("\\.", 2);
            boolean isOfShard = classAndMethod[0].startsWith("ReplicatedShard");
            assertThat(Class.forName(
                                    (isOfShard ? "io.quorate.core.shard." : "io.quorate.core.log.") + classAndMethod[0])
                            .getDeclaredMethod(classAndMethod[1])
                            .isAnnotationPresent(Test.class))
                    .isTrue();
        }
    }
}
