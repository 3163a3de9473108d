package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class ExpectedRowsTest {
    private final Queue<Runnable> reads = new ArrayDeque<>();
    private byte[] stored = {1};
    private final ExpectedRows rows = new ExpectedRows(reads::add, (_, _) -> stored);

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
        for (int i = 0; i <= ExpectedRows.COUNT_MAX; i++) rows.expect(Run.PLAIN, row(i));
        reads.forEach(Runnable::run);
        assertThat(rows.get(Run.PLAIN, row(0))).isNull();
        assertThat(rows.get(Run.PLAIN, row(1))).isSameAs(stored);
    }

    @Test
    void aChangeEndsTheWaitForARead() {
        rows.expect(Run.PLAIN, row(1));
        CompletableFuture<byte[]> reading = rows.reading(Run.PLAIN, row(1));
        rows.clear();
        assertThat(reading).isCompletedWithValue(OrderedStore.NOT_RESIDENT);
        reads.remove().run();
        assertThat(rows.get(Run.PLAIN, row(1))).isNull();
    }

    @Test
    void nobodyWaitsForAReadThatWasRefused() {
        var busy = new ExpectedRows(
                _ -> {
                    throw new RejectedExecutionException();
                },
                (_, _) -> stored);
        busy.expect(Run.PLAIN, row(1));
        assertThat(busy.get(Run.PLAIN, row(1))).isNull();
        assertThat(busy.reading(Run.PLAIN, row(1))).isNull();
    }
}
