package io.quorate.core.shard.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.MemoryStore;
import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Marks;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import org.junit.jupiter.api.Test;

class StoredCellsTest {
    private static final NodeId FIRST = new NodeId(0);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId LAST = new NodeId(-1);
    private static final RowKey A = CellRow.of(new byte[] {'a'}, 0, new byte[0]);
    private static final RowKey B = CellRow.of(new byte[] {'b'}, 0, new byte[0]);
    private static final RowKey START = new RowKey(new byte[0]);

    private final StoredCells cells = new StoredCells(
            new Transaction(
                    new Rows(new MemoryStore(true), 0, new RowMemory(0), Rules.ALL), Fetched.NOTHING, 1, Rules.ALL),
            null);

    @Test
    void hintsAreReadInTheOrderOfTheirNodes() {
        cells.hint(LAST, A, 5);
        cells.hint(TWO, A, 6);
        cells.put(Marks.NONE);
        assertThat(cells.hints(FIRST, START, 10)).containsExactly(new Copy.Hint(TWO, A, 6), new Copy.Hint(LAST, A, 5));
        assertThat(cells.hints(FIRST, START, 1)).containsExactly(new Copy.Hint(TWO, A, 6));
        assertThat(cells.hints(LAST, START, 10)).containsExactly(new Copy.Hint(LAST, A, 5));
    }

    @Test
    void aHintOfALaterWriteIsNotDropped() {
        cells.hint(TWO, A, 5);
        cells.hint(TWO, B, 5);
        assertThat(cells.hints(TWO, START, 10)).hasSize(2);
        cells.hint(TWO, A, 7);
        cells.dropHint(TWO, A, 5);
        cells.dropHint(TWO, B, 5);
        assertThat(cells.hints(TWO, START, 10)).containsExactly(new Copy.Hint(TWO, A, 7));
    }
}
