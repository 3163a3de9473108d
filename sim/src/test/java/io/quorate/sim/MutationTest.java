package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Switches one rule off at a time: the simulator must then find a violation. A simulator that finds nothing proves
/// nothing.
@Tag("slow")
class MutationTest {

    static Stream<Rule> simulated() {
        return Rule.of(Rule.Part.NODE).stream()
                .filter(rule -> !Simulation.PLAN.unitTested().containsKey(rule))
                .filter(KnownSeeds::isSought);
    }

    @ParameterizedTest
    @MethodSource("simulated")
    @Tag("rules")
    void aDroppedRuleIsCaught(Rule rule) {
        KnownSeeds.assertCaught("node", rule, Simulation.PLAN);
    }

    @Test
    void theUnitTestOfEveryOtherRuleExists() throws ReflectiveOperationException {
        for (String test : Simulation.PLAN.unitTested().values()) {
            String[] classAndMethod = test.split("\\.", 2);
            assertThat(Class.forName("io.quorate.core.commitlog." + classAndMethod[0])
                            .getDeclaredMethod(classAndMethod[1])
                            .isAnnotationPresent(Test.class))
                    .isTrue();
        }
    }
}
