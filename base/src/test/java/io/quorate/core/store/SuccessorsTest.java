package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SuccessorsTest {
    private static final RowKey FIRST = new RowKey(new byte[] {3, 1});
    private static final RowKey SECOND = new RowKey(new byte[] {3, 2});
    private static final RowKey THIRD = new RowKey(new byte[] {3, 3});
    private static final long STAMP = 7;

    private final RowMemory memory = new RowMemory(1 << 20);
    private final Rows rows = new Rows(new HandStore(), 0, memory, Rules.ALL);

    @BeforeEach
    void addTwo() {
        rows.write(1, new WriteSet(1, 0, 0, List.of(new WriteSet.Change.Put(SECOND, new byte[] {1}))));
        memory.successors().add(0, STAMP, FIRST, SECOND);
    }

    @Test
    void aRowLeadsToTheOneThatWasAddedBehindIt() {
        assertThat(memory.successors().of(0, STAMP, FIRST)).isEqualTo(SECOND);
        assertThat(memory.successors().of(0, STAMP, SECOND)).isNull();
        memory.successors().add(0, STAMP, SECOND, THIRD);
        assertThat(memory.successors().of(0, STAMP, SECOND)).isEqualTo(THIRD);
    }

    /// Another partition may have a collection with the same slot and generation.
    @Test
    void nothingIsKnownInAnotherPartitionOrUnderAnotherStamp() {
        assertThat(memory.successors().of(1, STAMP, FIRST)).isNull();
        assertThat(memory.successors().of(0, STAMP + 1, FIRST)).isNull();
    }

    /// Another leader may add a row between the two.
    @Test
    void nothingIsKnownAfterTheReign() {
        rows.cutAfter(1);
        assertThat(memory.successors().of(0, STAMP, FIRST)).isNull();
    }

    @Test
    void nothingIsKnownOfRowsThatWereReplaced() {
        rows.become(OrderedStore.Applied.NOTHING);
        assertThat(memory.successors().of(0, STAMP, FIRST)).isNull();
    }
}
