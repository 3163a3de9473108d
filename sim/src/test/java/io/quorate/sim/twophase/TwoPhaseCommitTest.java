package io.quorate.sim.twophase;

import static io.quorate.sim.twophase.Scope.Shape.READ_BOTH;
import static io.quorate.sim.twophase.Scope.Shape.READ_BOTH_WRITE_HOME;
import static io.quorate.sim.twophase.Scope.Shape.READ_ONE;
import static io.quorate.sim.twophase.Scope.Shape.WRITE_BOTH;
import static io.quorate.sim.twophase.Scope.Shape.WRITE_ONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// No order of events harms the protocol, and each of its rules is needed.
class TwoPhaseCommitTest {
    private static final Scope FAILOVER = Scope.of(1, 1, WRITE_BOTH.at(0));
    private static final Scope RETRY = Scope.of(0, 2, WRITE_BOTH.at(0));
    private static final Scope READ_AND_WRITE = Scope.of(1, 1, READ_BOTH.at(0), WRITE_ONE.at(1));
    private static final Scope TWO_WRITES = Scope.of(1, 1, WRITE_BOTH.at(0), WRITE_ONE.at(1));

    static List<Scope> small() {
        return List.of(FAILOVER, RETRY, READ_AND_WRITE);
    }

    static List<Scope> larger() {
        return List.of(
                TWO_WRITES,
                Scope.of(2, 1, WRITE_BOTH.at(0)),
                Scope.of(1, 2, WRITE_BOTH.at(0)),
                Scope.of(1, 1, WRITE_BOTH.at(0), READ_ONE.at(1)),
                Scope.of(0, 1, WRITE_BOTH.at(0), READ_BOTH.at(1)),
                Scope.of(0, 1, WRITE_BOTH.at(0), WRITE_BOTH.at(1)),
                Scope.of(0, 1, READ_BOTH_WRITE_HOME.at(0), READ_BOTH_WRITE_HOME.at(1)));
    }

    @ParameterizedTest
    @MethodSource("small")
    void noOrderOfEventsDoesHarm(Scope scope) {
        var search = new Search(new Protocol(scope, Set.of()));
        assertThat(search.harm()).isEmpty();
        assertThat(search.answeredCount())
                .as("states in which all requests succeed")
                .isPositive();
    }

    @ParameterizedTest
    @MethodSource("larger")
    @Tag("seeds")
    void noOrderOfMoreEventsDoesHarm(Scope scope) {
        noOrderOfEventsDoesHarm(scope);
    }

    @ParameterizedTest
    @EnumSource
    void harmFollowsWithoutARule(Safeguard rule) {
        Scope scope = switch (rule) {
            case PREPARE_NEEDS_GRANT, HOLD_IS_RESTORED -> TWO_WRITES;
            case READ_CONFIRMS_GRANT, READ_CONFIRMS_LEADER, READ_AWAITS_COMMIT -> READ_AND_WRITE;
            case RETRY_IS_RENAMED -> RETRY;
            default -> FAILOVER;
        };
        assertThat(new Search(new Protocol(scope, Set.of(rule))).harm()).isPresent();
    }
}
