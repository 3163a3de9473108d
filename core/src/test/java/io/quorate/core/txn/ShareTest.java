package io.quorate.core.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.WriteSet;
import io.quorate.core.store.WriteSet.Change;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShareTest {
    private static final Key KEY = Key.of(new byte[] {'k'});
    private static final Change FLUSH = new Change.DeleteRange(Key.headsFrom(0, 0), Key.headsFrom(1, 0));
    private static final Change STRING =
            new Change.Put(KEY.head(), Head.string(new byte[] {'v'}).row());

    private static Share share(int newCount, Change... changes) {
        return new Share(new WriteSet(0, 3, 4, List.of(changes)), newCount, DatabaseCounts.NONE, 5);
    }

    /// Each kind of change that names a generation, among others that do not.
    private static Share inGeneration(int newCount, long generation) {
        Head head = Head.collection(Head.SET, Head.NO_DEADLINE, generation, new byte[] {1});
        return share(
                newCount,
                FLUSH,
                STRING,
                new Change.Put(KEY.head(), head.row()),
                new Change.Put(KEY.element(generation, new byte[] {'a'}), new byte[] {2}),
                new Change.Delete(KEY.element(generation, new byte[] {'b'})),
                new Change.Put(KEY.buried(generation), new byte[0]));
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "2, 101", "3, 3"})
    void onlyStandInsGetNewGenerationsEachItsOwn(long before, long after) {
        assertThat(inGeneration(2, before).withGenerations(100))
                .usingRecursiveComparison()
                .isEqualTo(inGeneration(0, after));
    }

    @Test
    void aShareHasTheStampOfItsLastEvent() {
        var event = new Change.Put(FeedRows.event(1, new FeedRows.Place(77, 2, 3)), new byte[0]);
        assertThat(share(0, STRING, event).stamp()).isEqualTo(77);
        assertThat(share(0, STRING).stamp()).isZero();
        assertThat(share(0, FLUSH).stamp()).isZero();
        assertThat(share(0).stamp()).isZero();
    }

    @Test
    void aShareFlushesIfItBeginsWithTheDeletionOfARange() {
        assertThat(share(0, FLUSH, STRING).flushes()).isTrue();
        assertThat(share(0, STRING).flushes()).isFalse();
        assertThat(share(0).flushes()).isFalse();
    }

    @Test
    void eachChangeWeighsItsBytesAndThoseOfItsLock() {
        var put = new Change.Put(KEY.head(), new byte[1_000]);
        assertThat(share(0, put, put).weight())
                .isEqualTo(2L * (KEY.head().bytes().length + 1_000 + TxnLimits.ROW_BYTES));
    }
}
