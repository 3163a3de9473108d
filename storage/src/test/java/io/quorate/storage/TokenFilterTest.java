package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.KeptRows;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The filter on a real database. The test runs each scan itself, at the moment that it chooses.
final class TokenFilterTest {
    private static final int CAPACITY_MIN = 64;
    private static final int CAPACITY_MAX = 4_096;
    private static final byte[] VALUE = {1};

    private final Queue<Runnable> scans = new ArrayDeque<>();
    private RocksDatabase database;
    private DiskWrites writes;
    private TokenFilter filter;

    @BeforeEach
    void open(@TempDir Path folder) throws UnusableStoreException {
        database = RocksDatabase.open(folder, RocksConfig.DEFAULT);
        writes = new DiskWrites(database, new Garbage());
        filter = newFilter();
    }

    @AfterEach
    void close() {
        writes.close();
        database.close();
    }

    @Test
    void otherRowsStartNoScanAndAreNeverAnswered() {
        RowKey lock = KeptRows.lock(0, VALUE);
        write(1, List.of(new WriteSet.Change.Put(lock, VALUE)));
        assertThat(scans).isEmpty();
        put(1, 0, 1);
        scans.remove().run();
        assertThat(filter.lacks(lock)).isFalse();
        assertThat(filter.lacks(KeptRows.lock(0, new byte[] {2}))).isFalse();
    }

    @Test
    void aRestartedStoreFindsTheTokensOfAllPartitions() {
        put(0, 0, 10);
        put(1, 10, 20);
        put(2, 20, 30);
        scans.clear();
        filter = newFilter();
        put(1, 30, 31);
        assertThat(lackedCount(0, 1_000)).as("before the scan").isZero();
        put(3, 31, 40);
        scans.remove().run();
        assertThat(lackedCount(0, 40)).isZero();
        assertThat(lackedCount(1_000, 2_000)).isGreaterThan(900);
    }

    @Test
    void aFilterThatIsTooSmallForTheStoredTokensIsReplacedAtOnce() {
        put(1, 0, 1_000);
        scans.clear();
        filter = newFilter();
        put(1, 1_000, 1_001);
        scans.remove().run();
        write(1, List.of());
        scans.remove().run();
        assertThat(lackedCount(0, 1_001)).isZero();
        assertThat(lackedCount(2_000, 3_000)).isGreaterThan(950);
    }

    @Test
    void deletedTokensDoNotFillTheFilter() {
        for (int from = 0; from < 10 * CAPACITY_MAX; from += 100) {
            put(1, from, from + 100);
            List<WriteSet.Change> sweep = new ArrayList<>();
            for (int i = from - 100; i < from; i++) sweep.add(new WriteSet.Change.Delete(token(i)));
            write(1, sweep);
            if (!scans.isEmpty()) scans.remove().run();
        }
        assertThat(lackedCount(-2_000, -1_000)).isGreaterThan(900);
    }

    @Test
    void theLargestFilterIsNotReplacedBeforeItsScanIsPaidFor() {
        put(1, 0, 2 * CAPACITY_MAX);
        scans.remove().run();
        put(1, 2 * CAPACITY_MAX, 4 * CAPACITY_MAX - 1);
        assertThat(scans).isEmpty();
        put(1, -1, 0);
        assertThat(scans).hasSize(1);
    }

    @Test
    void aScanThatWasStoppedAnswersNothing() {
        put(1, 0, 10);
        filter.stop();
        scans.remove().run();
        assertThat(lackedCount(0, 100)).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noStoredTokenIsEverLacked(long seed) {
        var random = new Random(seed);
        Set<Integer> stored = new HashSet<>();
        int answeredCount = 0;
        for (int step = 0; step < 300; step++) {
            int partition = random.nextInt(4);
            List<WriteSet.Change> changes = new ArrayList<>();
            for (int i = random.nextInt(40); i > 0; i--) {
                int number = 4 * random.nextInt(500) + partition;
                boolean isPut = random.nextInt(3) > 0;
                changes.add(
                        isPut
                                ? new WriteSet.Change.Put(token(number), VALUE)
                                : new WriteSet.Change.Delete(token(number)));
                if (isPut) stored.add(number);
                else stored.remove(number);
            }
            write(partition, changes);
            if (random.nextInt(50) == 0) {
                scans.clear();
                filter = newFilter();
            }
            if (!scans.isEmpty() && random.nextInt(3) == 0) scans.remove().run();
            assertThat(stored).noneMatch(number -> filter.lacks(token(number)));
            if (filter.lacks(token(-1 - step))) answeredCount++;
        }
        assertThat(answeredCount).isGreaterThan(100);
    }

    private TokenFilter newFilter() {
        return new TokenFilter(database.db(), scans::add, CAPACITY_MIN, CAPACITY_MAX);
    }

    private void put(int partition, int from, int to) {
        write(
                partition,
                IntStream.range(from, to)
                        .<WriteSet.Change>mapToObj(number -> new WriteSet.Change.Put(token(number), VALUE))
                        .toList());
    }

    private void write(int partition, List<WriteSet.Change> changes) {
        var batch =
                new OrderedStore.Batch(List.of(new WriteSet(1, 0, 0, changes)), new OrderedStore.Applied(1, 1, 0, 1));
        assertThat(writes.apply(List.of(new RowBatch.Part(partition, Run.of(partition), batch)), filter::beforeWrite))
                .isInstanceOf(OrderedStore.Outcome.Done.class);
        filter.betweenBatches(writes::runs);
    }

    private long lackedCount(int from, int to) {
        return IntStream.range(from, to).filter(i -> filter.lacks(token(i))).count();
    }

    private static RowKey token(int number) {
        return KeptRows.once(("token " + number).getBytes(StandardCharsets.US_ASCII));
    }
}
