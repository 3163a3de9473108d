package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ExpectedRowsTest {
    private static final int THREADS = 4;

    private final Queue<Runnable> reads = new ArrayDeque<>();
    private byte[] stored = {1};
    private final List<Integer> callSizes = new ArrayList<>();
    private Runnable meanwhile = () -> {};
    private final ExpectedRows rows = new ExpectedRows(reads::add, THREADS, keys -> {
        callSizes.add(keys.size());
        meanwhile.run();
        return Collections.nCopies(keys.size(), stored);
    });

    private static RowKey row(int number) {
        return new RowKey(new byte[] {1, (byte) (number >> 8), (byte) number});
    }

    @Test
    void aRowIsReadOnceAndTakenOnceInItsOwnRun() {
        rows.expect(Run.PLAIN, row(1));
        rows.expect(Run.PLAIN, row(1));
        assertThat(reads).hasSize(1);
        assertThat(rows.get(Run.PLAIN, row(1))).isSameAs(OrderedStore.NOT_RESIDENT);
        reads.remove().run();
        assertThat(rows.get(Run.of(1), row(1))).isNull();
        assertThat(rows.get(Run.PLAIN, row(1))).isSameAs(stored);
        assertThat(rows.get(Run.PLAIN, row(1))).isNull();
    }

    @Test
    void aRowThatWasNotKeptIsLeftToTheDatabase() {
        stored = OrderedStore.NOT_RESIDENT;
        rows.expect(Run.PLAIN, row(1));
        reads.remove().run();
        assertThat(rows.get(Run.PLAIN, row(1))).isNull();
    }

    @Test
    void rowsThatNobodyTakesGiveWay() {
        for (int i = 0; i <= ExpectedRows.COUNT_MAX; i++) {
            rows.expect(Run.PLAIN, row(i));
            reads.remove().run();
        }
        assertThat(rows.get(Run.PLAIN, row(0))).isNull();
        assertThat(rows.get(Run.PLAIN, row(1))).isSameAs(stored);
    }

    @Test
    void aChangeEndsTheWaitForARead() {
        rows.expect(Run.PLAIN, row(1));
        CompletableFuture<byte[]> reading = rows.reading(Run.PLAIN, row(1));
        meanwhile = rows::changed;
        reads.remove().run();
        assertThat(reading).isCompletedWithValue(OrderedStore.NOT_RESIDENT);
        assertThat(rows.get(Run.PLAIN, row(1))).isNull();
    }

    @Test
    void nobodyWaitsForAReadThatWasRefused() {
        for (int i = 0; i <= ExpectedRows.COUNT_MAX; i++) rows.expect(Run.PLAIN, row(i));
        assertThat(rows.get(Run.PLAIN, row(ExpectedRows.COUNT_MAX))).isNull();
        assertThat(rows.reading(Run.PLAIN, row(ExpectedRows.COUNT_MAX))).isNull();
    }

    @Test
    void aChangeDropsTheRowsThatWereReadAndKeepsThoseThatWait() {
        rows.expect(Run.PLAIN, row(1));
        reads.remove().run();
        rows.expect(Run.PLAIN, row(2));
        stored = new byte[] {2};
        rows.changed();
        reads.remove().run();
        assertThat(rows.get(Run.PLAIN, row(1))).isNull();
        assertThat(rows.get(Run.PLAIN, row(2))).containsExactly(2);
    }

    @Test
    void aThreadTakesItsShareOfTheWaitingRows() {
        for (int i = 0; i < 200; i++) rows.expect(Run.PLAIN, row(i));
        assertThat(reads).hasSize(THREADS);
        reads.remove().run();
        assertThat(callSizes).startsWith(32, 32, 32, 26).endsWith(1, 1, 1);
        for (int i = 0; i < 200; i++) assertThat(rows.get(Run.PLAIN, row(i))).isSameAs(stored);
    }

    @Test
    void aBugInAReadReachesTheShard() {
        meanwhile = () -> {
            throw new IllegalStateException("bug");
        };
        rows.expect(Run.PLAIN, row(1));
        reads.remove().run();
        assertThatThrownBy(() -> rows.get(Run.PLAIN, row(1))).hasRootCauseMessage("bug");
    }
}
