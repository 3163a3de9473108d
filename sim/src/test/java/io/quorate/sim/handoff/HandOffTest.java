package io.quorate.sim.handoff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// No order of events harms a move, and each of its rules is needed.
class HandOffTest {
    private static final HandOff.Scope SCOPE = new HandOff.Scope(2, 2, 2);

    /// @param movedCount number of states in which the move is complete
    private record Found(Optional<String> harm, int movedCount) {}

    private static Found search(Set<HandOff.Safeguard> dropped) {
        var open = new ArrayDeque<>(List.of(new HandOff(SCOPE, dropped)));
        Set<Object> seen = new HashSet<>();
        int movedCount = 0;
        while (!open.isEmpty()) {
            HandOff state = open.remove();
            if (state.harm().isPresent()) return new Found(state.harm(), movedCount);
            if (state.hasMoved()) movedCount++;
            for (HandOff next : state.next()) if (seen.add(next.key())) open.add(next);
        }
        return new Found(Optional.empty(), movedCount);
    }

    @Test
    @Tag("seeds")
    void noOrderOfEventsDoesHarm() {
        Found found = search(Set.of());
        assertThat(found.harm()).isEmpty();
        assertThat(found.movedCount()).isPositive();
    }

    @ParameterizedTest
    @EnumSource
    void harmFollowsWithoutARule(HandOff.Safeguard rule) {
        assertThat(search(Set.of(rule)).harm()).isPresent();
    }
}
