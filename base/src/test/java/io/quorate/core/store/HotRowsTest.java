package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Long values and derived numbers are kept for the next read, but never outlive their rows.
class HotRowsTest {
    private static final Key KEY = Key.of(new byte[] {'k'});

    /// Ways in which a row ceases to be the newest.
    enum Loss {
        WRITE,
        FLUSH,
        CUT,
        SNAPSHOT
    }

    private final HandStore store = new HandStore();
    private final RowMemory memory = new RowMemory(1 << 20);
    private final Rows rows = new Rows(store, 0, memory, Rules.ALL);

    private static Head value(int mark) {
        byte[] bytes = new byte[HotRows.VALUE_BYTES_MIN];
        Arrays.fill(bytes, (byte) mark);
        return Head.string(bytes);
    }

    private void write(WriteSet.Change change) {
        rows.write(rows.newestLsn() + 1, new WriteSet(1, 0, 0, List.of(change)));
    }

    private void put(int mark) {
        write(new WriteSet.Change.Put(KEY.head(), value(mark).row()));
    }

    private Transaction transaction() {
        store.isWarm = true;
        return new Transaction(rows, Fetched.NOTHING, 1, Rules.ALL);
    }

    private static long markIn(Transaction transaction) {
        Head head = transaction.head(KEY);
        return head == null ? 0 : head.value()[0];
    }

    private static long derivedIn(Transaction transaction) {
        return transaction.derived(KEY.head(), () -> markIn(transaction));
    }

    private void heat(int mark) {
        for (int i = 0; i < HotRows.READS_MIN; i++)
            assertThat(markIn(transaction())).isEqualTo(mark);
        assertThat(derivedIn(transaction())).isEqualTo(mark);
    }

    @Test
    void aValueThatIsReadOftenIsNotCopiedAndItsNumberNotDerivedAgain() {
        put(1);
        heat(1);
        assertThat(Objects.requireNonNull(transaction().head(KEY)).row())
                .isSameAs(Objects.requireNonNull(transaction().head(KEY)).row());
        assertThat(transaction().derived(KEY.head(), () -> 7)).isOne();
    }

    @Test
    void aShortHeadThatIsReadOftenFollowsItsWritesWithoutACopy() {
        write(new WriteSet.Change.Put(KEY.head(), Head.string(new byte[] {1}).row()));
        heat(1);
        byte[] row = Head.string(new byte[] {2}).row();
        write(new WriteSet.Change.Put(KEY.head(), row));
        assertThat(Objects.requireNonNull(transaction().head(KEY)).row()).isSameAs(row);
        assertThat(derivedIn(transaction())).isEqualTo(2);
        assertThat(markIn(Transaction.reading(rows, Fetched.NOTHING, 1, 1, Rules.ALL)))
                .isOne();
        rows.cutAfter(1);
        assertThat(markIn(transaction())).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void nothingOutlivesItsRow(Loss loss) {
        put(1);
        heat(1);
        switch (loss) {
            case WRITE -> write(new WriteSet.Change.Delete(KEY.head()));
            case FLUSH -> write(new WriteSet.Change.DeleteRange(RowKey.startOf(1), RowKey.startOf(2)));
            case CUT -> rows.cutAfter(0);
            case SNAPSHOT -> rows.become(OrderedStore.Applied.NOTHING);
        }
        assertThat(markIn(transaction())).isZero();
        assertThat(derivedIn(transaction())).isZero();
    }

    @Test
    void ownWritesAndOlderStatesNeitherUseNorLeaveANumber() {
        put(1);
        put(2);
        heat(2);
        Transaction writing = transaction();
        writing.put(KEY, value(3));
        assertThat(derivedIn(writing)).isEqualTo(3);
        assertThat(derivedIn(Transaction.reading(rows, Fetched.NOTHING, 1, 1, Rules.ALL)))
                .isOne();
        assertThat(derivedIn(transaction())).isEqualTo(2);
    }

    @Test
    void anotherPartitionDoesNotFindTheRow() {
        put(1);
        heat(1);
        var other = new Transaction(new Rows(store, 1, memory, Rules.ALL), Fetched.NOTHING, 1, Rules.ALL);
        assertThat(derivedIn(other)).isZero();
    }

    @Test
    void valuesStayWithinTheirMemory() {
        var hot = new HotRows(3L * HotRows.VALUE_BYTES_MIN);
        List<RowKey> keys = IntStream.range(0, 10)
                .mapToObj(i -> Key.of(new byte[] {(byte) i}).head())
                .toList();
        for (RowKey key : keys) {
            for (int i = 0; i < HotRows.READS_MIN; i++)
                hot.copied(0, new Version(key, new byte[HotRows.VALUE_BYTES_MIN], 1));
        }
        assertThat(keys).filteredOn(key -> hot.version(0, key) != null).hasSize(3);
    }
}
