package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Stamp;
import io.quorate.core.store.RowKey;
import io.quorate.core.time.HybridTime;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Repair and forgetting where one leaf has many rows: all elements of a collection lie in the leaf of their key.
class LargeCollectionTest {
    private static final int ELEMENTS = 20_000;
    private static final byte[] NO_BYTES = {};

    private final Replicas replicas = new Replicas(2, 1, QuorumConfig.DEFAULT, evenElements());

    private static RowKey element(String key, int number) {
        return CellRow.of(
                key.getBytes(StandardCharsets.UTF_8),
                1,
                ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private static SortedMap<RowKey, Cell> evenElements() {
        var stamp = new Stamp(HybridTime.of(1_700_000_000_000L, 0), new ProcessId(new NodeId(1), 1));
        SortedMap<RowKey, Cell> rows = new TreeMap<>();
        for (int i = 0; i < ELEMENTS; i++) rows.put(element("set", 2 * i), Dotted.EMPTY.put(stamp, NO_BYTES, 0));
        return rows;
    }

    /// Writes to one replica during a cut, and loses the hints: only a comparison finds the write.
    private void writeUnnoticed(int number, Consumer<Copy.Cells> step) {
        Replicas.Member at = replicas.member(number);
        replicas.cutOff(number);
        Copy.Step<Boolean> write = cells -> {
            step.accept(cells);
            return true;
        };
        at.replica.write(write, 1, new Applied());
        at.copy.hints.clear();
        replicas.heal();
    }

    private void add(int number, List<RowKey> rows) {
        Edits edits = replicas.member(number).edits;
        writeUnnoticed(number, cells -> rows.forEach(row -> edits.put(cells, row, NO_BYTES, 0)));
    }

    private void remove(int number, List<RowKey> rows) {
        Edits edits = replicas.member(number).edits;
        writeUnnoticed(number, cells -> rows.forEach(row -> edits.remove(cells, row)));
    }

    private void assertEqualWith(int rowCount) {
        assertThat(replicas.member(1).copy.rows.size()).isEqualTo(rowCount);
        assertThat(replicas.member(2).copy.rows.equals(replicas.member(1).copy.rows))
                .as("the replicas are equal")
                .isTrue();
    }

    @Test
    void aFewElementsThatDifferMoveWithoutTheOthers() {
        replicas.pass(5_000);
        add(1, List.of(element("set", 1), element("set", ELEMENTS + 1)));
        add(2, List.of(element("set", 2 * ELEMENTS + 1)));
        remove(2, List.of(element("set", 5_000)));
        long bytesBefore = replicas.byteCount();
        replicas.pass(6_000); // one comparison
        assertEqualWith(ELEMENTS + 3);
        assertThat(replicas.byteCount() - bytesBefore).isLessThan(50_000);
    }

    @Test
    void aLeafIsRepairedThoughItTakesLongerToReadThanAnAnswerMay() {
        replicas.pass(5_000);
        add(1, List.of(element("set", 1), element("set", ELEMENTS + 1), element("set", 2 * ELEMENTS + 1)));
        replicas.slowPages(QuorumConfig.DEFAULT.answerTime().toNanos() / 20); // the leaf has 40 pages

        replicas.pass(120_000);

        assertEqualWith(ELEMENTS + 3);
    }

    @Test
    void manyElementsThatOneSideLacksMoveInBothDirections() {
        replicas.pass(5_000);
        add(
                1,
                IntStream.range(0, 2_000)
                        .mapToObj(i -> element("set", 2 * i + 1))
                        .toList());
        add(2, IntStream.range(0, 3_000).mapToObj(i -> element("other", i)).toList());
        replicas.pass(6_000);
        assertEqualWith(ELEMENTS + 5_000);
    }

    @Test
    void removalsOfManyPagesAndLeavesAreForgottenInOneRoundAndThenNoRoundFollows() {
        replicas.pass(5_000);
        List<RowKey> others =
                IntStream.range(0, 20).mapToObj(i -> element("key" + i, 0)).toList();
        add(1, others);
        remove(1, others);
        remove(1, IntStream.range(0, 1_500).mapToObj(i -> element("set", 2 * i)).toList());
        replicas.pass(QuorumConfig.DEFAULT.forgetTime().toMillis());
        assertEqualWith(ELEMENTS - 1_500);
        Marks marks = replicas.member(1).copy.marks();
        replicas.pass(2 * QuorumConfig.DEFAULT.forgetTime().toMillis());
        assertThat(replicas.member(1).copy.marks()).isEqualTo(marks);
    }

    /// The answer to a write that must succeed.
    private static final class Applied implements Answer<Boolean> {
        @Override
        public void done(Boolean result, SortedSet<NodeId> holders) {
            assertThat(holders).hasSize(1);
        }

        @Override
        public void uncertain(String why) {
            throw new AssertionError(why);
        }

        @Override
        public void refused(String why) {
            throw new AssertionError(why);
        }
    }
}
