package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DiscardTest {
    private static final RowKey ROW = CellRow.of(new byte[] {'k'}, 0, new byte[0]);

    private static Latest write(int time, int node, Optional<Latest> replaced) {
        return Latest.value(new Stamp(time, new ProcessId(new NodeId(node), 1)), replaced, new byte[] {(byte) time}, 0);
    }

    @Test
    void aWriteThatSeveralReplicasTellOfIsListedOnce() {
        Latest lost = write(1, 1, Optional.empty());
        var first = new Discard(ROW, lost, write(5, 2, Optional.empty()));
        var second = new Discard(ROW, lost, write(4, 2, Optional.empty()));
        assertThat(Discard.merged(List.of(first, second, first))).containsExactly(second);
    }

    @Test
    void aWriteThatWasReplacedKnowinglyBeforeIsLeftOut() {
        Latest first = write(1, 1, Optional.empty());
        Latest second = write(3, 2, Optional.of(first));
        Latest winner = write(5, 3, Optional.empty());
        var early = new Discard(ROW, first, winner);
        var late = new Discard(ROW, second, winner);
        assertThat(Discard.merged(List.of(early, late))).containsExactly(late);
    }

    @Test
    void aWriteThatWasThrownAwayBeforeItsWriterWroteAgainIsListed() {
        Latest first = write(1, 1, Optional.empty());
        Latest winner = write(3, 3, Optional.empty());
        Latest second = write(5, 1, Optional.of(winner));
        var early = new Discard(ROW, first, winner);
        var late = new Discard(ROW, second, write(7, 2, Optional.empty()));
        assertThat(Discard.merged(List.of(early, late))).containsExactly(early, late);
    }
}
