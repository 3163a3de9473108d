package io.quorate.sim.cluster.clocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.sim.cluster.fault.ClockFaults;
import io.quorate.sim.run.SeedResult;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockSimulationTest {
    @Test
    void aSeedIsClean() {
        assertThat(ClockSimulation.PLAN.run(2L * ClockSimulation.KINDS).violation())
                .isEmpty();
    }

    @Test
    @Tag("seeds")
    void wrongClocksBreakNoPromiseOfAnyKindOfTable() {
        Set<String> happened = new TreeSet<>();
        // Seeds 1 to 8 cover all kinds. The last kind has more, because few seeds start a node with a wrong clock.
        for (long seed : new long[] {1, 2, 3, 4, 5, 6, 7, 8, 16, 24, 32}) {
            SeedResult result = ClockSimulation.PLAN.run(seed);
            assertThat(result.violation())
                    .as("./quorate sim --profile clocks --seed %d", seed)
                    .isEmpty();
            if (seed < ClockSimulation.KINDS) {
                assertThat(result.counts())
                        .containsKeys(ClockFaults.AHEAD, ClockFaults.BACK, ClockFaults.DRIFTS, ClockFaults.REPEATS);
            }
            happened.addAll(result.counts().keySet());
        }
        assertThat(happened).containsAll(ClockSimulation.PLAN.rareEvents());
    }

    @Test
    @Tag("slow")
    void aLeaseThatIsMeasuredByTheWallClockIsCaught() {
        var violations = LongStream.of(4, 12, 20)
                .mapToObj(seed -> ClockSimulation.PLAN.runWithout(Rule.LOCK_IGNORES_WALL_CLOCK, seed))
                .flatMap(result -> result.violation().stream());

        assertThat(violations.findFirst().orElse("none")).contains("a lease of 800 ms");
    }

    @ParameterizedTest
    @CsvSource({
        "JUMP_NEEDS_MAJORITY, ms ahead",
        "DISPUTED_JUMP_WAITS, ms ahead",
        "START_CLOCK_IS_CHECKED, ms ahead",
        "AGREED_JUMP_IS_FOLLOWED, does not expire after all clocks were set ahead"
    })
    @Tag("slow")
    void eachRuleOfTheTimeIsNeeded(Rule rule, String harm) {
        var violations = LongStream.rangeClosed(1, 5)
                .mapToObj(round -> ClockSimulation.PLAN.runWithout(rule, round * ClockSimulation.KINDS))
                .flatMap(result -> result.violation().stream());

        assertThat(violations.findFirst().orElse("none")).contains(harm);
    }
}
