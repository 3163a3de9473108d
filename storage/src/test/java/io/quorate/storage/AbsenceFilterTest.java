package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.storage.AbsenceFilter.Scope;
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
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The filter on a real database. The test runs each scan itself, at the moment that it chooses.
final class AbsenceFilterTest {
    private static final int CAPACITY_MIN = 64;
    private static final int CAPACITY_MAX = 4_096;
    private static final byte[] VALUE = {1};

    private final Queue<Runnable> scans = new ArrayDeque<>();
    private Scope scope = Scope.KEYS;
    private RocksDatabase database;
    private DiskWrites writes;
    private AbsenceFilter filter;

    @BeforeEach
    void open(@TempDir Path folder) throws UnusableStoreException {
        database = RocksDatabase.open(folder, RocksConfig.DEFAULT);
        writes = new DiskWrites(database, new Garbage());
        restart(scope);
    }

    @AfterEach
    void close() {
        writes.close();
        database.close();
    }

    @ParameterizedTest
    @EnumSource(Scope.class)
    void otherRowsStartNoScanAndAreNeverAnswered(Scope its) {
        restart(its);
        RowKey lock = KeptRows.lock(0, VALUE);
        write(1, List.of(new WriteSet.Change.Put(lock, VALUE)));
        for (int i = 0; i < AbsenceFilter.MISSES_STEP; i++) filter.missed(lock);
        assertThat(scans).isEmpty();
        miss();
        scans.remove().run();
        assertThat(filter.lacks(row(1))).isTrue();
        assertThat(filter.lacks(lock)).isFalse();
        assertThat(filter.lacks(KeptRows.lock(0, new byte[] {2}))).isFalse();
        assertThat(filter.lacks(Key.of(VALUE).deadline(5))).isFalse();
    }

    @ParameterizedTest
    @EnumSource(Scope.class)
    void aScanFindsTheRowsOfAllPartitionsAndTheWriterAddsLaterOnes(Scope its) {
        restart(its);
        put(0, 0, 10);
        put(1, 10, 20);
        put(2, 20, 30);
        miss();
        assertThat(lackedCount(0, 1_000)).as("before the scan").isZero();
        put(3, 30, 40);
        scans.remove().run();
        assertThat(lackedCount(0, 40)).isZero();
        assertThat(lackedCount(1_000, 2_000)).isGreaterThan(900);
    }

    @Test
    void aFilterIsReplacedOnlyWhenItIsFull() {
        miss();
        scans.remove().run();
        put(1, 0, 10);
        miss();
        assertThat(scans).isEmpty();
        for (int from = 10; from < 1_000; from += 10) {
            assertThat(lackedCount(0, from)).isZero();
            put(1, from, from + 10);
            if (lackedCount(-100, 0) < 50) miss();
            if (!scans.isEmpty()) scans.remove().run();
            assertThat(lackedCount(-1_000, 0)).isGreaterThan(350);
        }
    }

    @Test
    void aFullFilterAnswersUntilTheNextOneIsScanned() {
        miss();
        scans.remove().run();
        for (int from = 0; from < CAPACITY_MIN + 10; from += 2) {
            put(1, from, from + 2);
            assertThat(lackedCount(-100, 0)).isPositive(); // an unused filter is dropped
        }
        miss();
        assertThat(scans).hasSize(1);
        put(1, 100, 110);
        assertThat(lackedCount(0, CAPACITY_MIN + 10) + lackedCount(100, 110)).isZero();
        assertThat(lackedCount(1_000, 2_000)).isGreaterThan(800);
    }

    @Test
    void deletedRowsLeaveWithTheFullFilter() {
        for (int from = 0; from < 10 * CAPACITY_MAX; from += 100) {
            put(1, from, from + 100);
            List<WriteSet.Change> sweep = new ArrayList<>();
            for (int i = from - 100; i < from; i++) sweep.add(new WriteSet.Change.Delete(row(i)));
            write(1, sweep);
            miss();
            if (!scans.isEmpty()) scans.remove().run();
            assertThat(lackedCount(-2_000, -1_000)).isGreaterThan(800);
        }
    }

    @Test
    void largeValuesAreNotScannedBeforeLookupsHavePaidForIt() {
        byte[] large = new byte[1 << 20];
        new Random(1).nextBytes(large);
        for (int i = 0; i < 9; i++) write(1, List.of(new WriteSet.Change.Put(row(i), large)));
        assertThat(writes.flush()).isInstanceOf(OrderedStore.Outcome.Done.class);
        for (int i = 0; i < 4; i++) miss();
        assertThat(scans).isEmpty();
        miss();
        assertThat(scans).hasSize(1);
    }

    @Test
    void rowsThatExceedTheLargestFilterAreNotScanned() {
        put(1, 0, 4 * CAPACITY_MAX);
        assertThat(writes.flush()).isInstanceOf(OrderedStore.Outcome.Done.class);
        for (int i = 0; i < 20; i++) miss();
        assertThat(scans).isEmpty();
    }

    @Test
    void aFilterThatSparesNoLookupIsDropped() {
        miss();
        scans.remove().run();
        for (int i = 0; i < CAPACITY_MIN; i++) {
            put(1, 0, 1);
            assertThat(filter.lacks(row(-1))).isTrue();
        }
        for (int i = 0; i < CAPACITY_MIN; i++) put(1, 0, 1);
        assertThat(filter.lacks(row(-1))).isFalse();
    }

    @Test
    void aScanThatWasStoppedAnswersNothing() {
        put(1, 0, 10);
        miss();
        filter.stop();
        scans.remove().run();
        assertThat(lackedCount(0, 100)).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void noStoredRowIsEverLacked(long seed) {
        restart(seed % 2 == 0 ? Scope.KEYS : Scope.TOKENS);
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
                        isPut ? new WriteSet.Change.Put(row(number), VALUE) : new WriteSet.Change.Delete(row(number)));
                if (isPut) stored.add(number);
                else stored.remove(number);
            }
            write(partition, changes);
            if (random.nextInt(50) == 0) restart(scope);
            if (random.nextBoolean()) miss();
            if (!scans.isEmpty() && random.nextInt(3) == 0) scans.remove().run();
            assertThat(stored).noneMatch(number -> filter.lacks(row(number)));
            if (filter.lacks(row(-1 - step))) answeredCount++;
        }
        assertThat(answeredCount).isGreaterThan(100);
    }

    private void restart(Scope its) {
        scope = its;
        scans.clear();
        var threads = new AbsenceFilter.Threads(Runnable::run, writes::runs, scans::add);
        filter = new AbsenceFilter(database.db(), scope, threads, CAPACITY_MIN, CAPACITY_MAX);
    }

    /// Has a scan considered.
    private void miss() {
        RowKey absent = row(-1);
        for (int i = 0; i < AbsenceFilter.MISSES_STEP; i++) filter.missed(absent);
    }

    private void put(int partition, int from, int to) {
        write(
                partition,
                IntStream.range(from, to)
                        .<WriteSet.Change>mapToObj(number -> new WriteSet.Change.Put(row(number), VALUE))
                        .toList());
    }

    private void write(int partition, List<WriteSet.Change> changes) {
        var batch =
                new OrderedStore.Batch(List.of(new WriteSet(1, 0, 0, changes)), new OrderedStore.Applied(1, 1, 0, 1));
        assertThat(writes.apply(List.of(new RowBatch.Part(partition, Run.of(partition), batch)), filter::beforeWrite))
                .isInstanceOf(OrderedStore.Outcome.Done.class);
    }

    private long lackedCount(int from, int to) {
        return IntStream.range(from, to).filter(i -> filter.lacks(row(i))).count();
    }

    /// A token, or a head or an element in one of three databases.
    private RowKey row(int number) {
        byte[] name = ("name " + number).getBytes(StandardCharsets.US_ASCII);
        if (scope == Scope.TOKENS) return KeptRows.once(name);
        Key key = Key.of(Math.floorMod(number, 3), name);
        return number % 2 == 0 ? key.head() : key.element(7, name);
    }
}
