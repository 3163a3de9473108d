package io.quorate.core.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import org.junit.jupiter.api.Test;

class BacklogTest {
    @Test
    void aCrowdedLogTakesNoRepetitionUntilItHasCaughtUp() {
        var backlog = new Backlog();
        var repeated = new Change.TableClosed("t", 1, 0);
        for (int offset = 1; offset <= Backlog.CROWD; offset++) {
            assertThat(backlog.admits(repeated, 0)).isTrue();
            backlog.add(repeated, offset);
        }

        assertThat(backlog.admits(repeated, 0)).isFalse();
        assertThat(backlog.admits(new Change.TableClosed("t", 1, 1), 0)).isTrue();
        assertThat(backlog.admits(repeated, Backlog.CROWD - 1)).isFalse();
        assertThat(backlog.admits(repeated, Backlog.CROWD)).isTrue();
    }
}
