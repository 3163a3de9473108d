package io.quorate.core.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotTurnsTest {
    private final SnapshotTurns turns = new SnapshotTurns(() -> 0);
    private final List<Integer> begun = new ArrayList<>();

    private void ask(int number) {
        turns.ask(() -> begun.add(number));
    }

    @Test
    void twoSendAtATimeAndTheOthersFollowInOrder() {
        for (int number = 1; number <= 4; number++) ask(number);
        assertThat(begun).containsExactly(1, 2);
        turns.end(turns.begin(1));
        assertThat(begun).containsExactly(1, 2, 3);
        turns.end(turns.begin(1));
        assertThat(begun).containsExactly(1, 2, 3, 4);
        turns.end(turns.begin(1));
        ask(5);
        ask(6);
        assertThat(begun).as("one of two turns is free").containsExactly(1, 2, 3, 4, 5);
        turns.end(turns.begin(1));
        turns.end(turns.begin(1));
        ask(7);
        ask(8);
        assertThat(begun).containsExactly(1, 2, 3, 4, 5, 6, 7);
    }
}
