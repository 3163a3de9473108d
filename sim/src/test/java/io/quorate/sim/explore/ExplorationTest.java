package io.quorate.sim.explore;

import static io.quorate.sim.explore.Scope.Events.TAKEOVERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ExplorationTest {
    static List<Scope> small() {
        return Scopes.SMALL;
    }

    @ParameterizedTest
    @MethodSource("small")
    @Tag("seeds")
    void nothingBreaksWhileAllRulesHold(Scope scope) {
        Explored explored = Exploration.run(scope, Rules.ALL, (_, _) -> true);
        assertThat(explored.violation()).isEmpty();
        assertThat(explored.isComplete()).isTrue();
        assertThat(explored.states()).isGreaterThan(1000);
    }

    /// Rules whose absence is found at once; `./quorate sim --explore-mutations` tries all rules.
    static Stream<Rule> shownSoon() {
        return Stream.of(
                Rule.TAKEOVER_FENCES,
                Rule.PROMISE_IS_SYNCED,
                Rule.REIGN_ENDS_WITH_PROCESS,
                Rule.LATE_APPEND_CUTS_NOTHING,
                Rule.VOTE_IS_GIVEN_ONCE,
                Rule.VOTE_NAMES_PROCESS,
                Rule.COMMITTED_IS_SYNCED);
    }

    @ParameterizedTest
    @MethodSource("shownSoon")
    @Tag("slow")
    void aDroppedRuleIsCaught(Rule rule) {
        Explored explored =
                Exploration.run(Scopes.whereItShows(rule).orElseThrow(), Rules.without(rule), (_, _) -> true);
        assertThat(explored.violation()).isPresent();
        assertThat(explored.steps()).isNotEmpty();
    }

    @Test
    @Tag("slow")
    void theStoryOfEveryOtherRuleExists() throws ReflectiveOperationException {
        for (String story : Scopes.TOLD_AS_STORIES.values()) {
            String[] classAndMethod = story.split("\\.", 2);
            assertThat(Class.forName("io.quorate.core.log." + classAndMethod[0])
                            .getDeclaredMethod(classAndMethod[1])
                            .isAnnotationPresent(Test.class))
                    .isTrue();
        }
    }

    @Test
    @Tag("slow")
    void anExplorationThatIsStoppedIsNotComplete() {
        Explored explored = Exploration.run(Scopes.STANDARD.getFirst(), Rules.ALL, (_, _) -> false);
        assertThat(explored.isComplete()).isFalse();
        assertThat(explored.violation()).isEmpty();
    }

    @Test
    @Tag("slow")
    void theSameScopeTwiceIsTheSameExploration() {
        Scope scope = Scope.of(3).with(TAKEOVERS, 2);
        assertThat(Exploration.run(scope, Rules.ALL, (_, _) -> true))
                .isEqualTo(Exploration.run(scope, Rules.ALL, (_, _) -> true));
    }
}
