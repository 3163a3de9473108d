package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.OrderedStore.Applied;
import io.quorate.core.store.OrderedStore.Batch;
import io.quorate.core.store.OrderedStore.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DividedStoreTest {
    private static final int SYSTEM = 0;
    private static final RowKey KEY = Key.of(new byte[] {'k'}).head();

    private final HandStore first = new HandStore();
    private final HandStore second = new HandStore();
    private final DividedStore divided = new DividedStore(List.of(first, second), partition -> partition % 2);
    private final List<Outcome> outcomes = new ArrayList<>();

    /// Gives each partition a row with its number.
    private void apply(int... partitions) {
        SortedMap<Integer, Batch> batches = new TreeMap<>();
        for (int partition : partitions) {
            WriteSet.Change put = new WriteSet.Change.Put(KEY, new byte[] {(byte) partition});
            batches.put(partition, new Batch(List.of(new WriteSet(0, 0, 0, List.of(put))), new Applied(1, 1, 0, 0)));
        }
        divided.apply(batches, outcomes::add);
        run();
    }

    private void run() {
        boolean isBusy = true;
        while (isBusy) isBusy = first.step() || second.step();
    }

    @Test
    void eachPartitionIsInTheStoreOfItsShard() {
        apply(SYSTEM, 1, 2, 3);
        assertThat(outcomes).containsExactly(new Outcome.Done());
        assertThat(first.applied()).containsOnlyKeys(SYSTEM, 2);
        assertThat(second.applied()).containsOnlyKeys(1, 3);
        assertThat(divided.applied()).containsOnlyKeys(SYSTEM, 1, 2, 3);
        assertThat(divided.get(2, KEY)).containsExactly(2);
        assertThat(divided.get(3, KEY)).containsExactly(3);
        divided.clear(3, outcomes::add);
        run();
        assertThat(second.rows(3)).isEmpty();
    }

    @Test
    void systemIsWrittenOnlyOnceTheOtherStoresAreDurable() {
        apply(1);
        second.holdBack("flush");
        apply(SYSTEM);
        assertThat(first.applied()).isEmpty();
        second.letGo();
        run();
        assertThat(second.afterCrash().applied()).containsOnlyKeys(1);
        assertThat(first.applied()).containsOnlyKeys(SYSTEM);
    }

    @Test
    void aFailureEndsTheChangeAndIsToldOnce() {
        second.isFull = true;
        apply(SYSTEM, 1);
        assertThat(outcomes).singleElement().isInstanceOf(Outcome.NoSpace.class);
        assertThat(first.applied()).isEmpty();
    }

    @Test
    void aFlushReachesAllStores() {
        apply(1, 2);
        divided.flush(outcomes::add);
        run();
        assertThat(outcomes).containsExactly(new Outcome.Done(), new Outcome.Done());
        assertThat(first.afterCrash().applied()).containsOnlyKeys(2);
        assertThat(second.afterCrash().applied()).containsOnlyKeys(1);
    }
}
