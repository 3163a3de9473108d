package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A collection is cached from its first row on, as long as memory is to spare.
class NewCollectionsTest {
    private static final long RANGE_BYTES = 1 << 20;
    private static final Key KEY = Key.of(new byte[] {'k'});

    private final HandStore store = new HandStore();
    private final RowMemory memory = new RowMemory(1 << 20, CacheBlocks.HEAP, RANGE_BYTES, 1 << 30, 1 << 30);
    private final Rows rows = new Rows(store, 0, memory, Rules.ALL);
    private final List<WriteSet> unapplied = new ArrayList<>();

    private static RowKey element(long generation, int number) {
        return KEY.element(generation, new byte[] {(byte) (number % 3), (byte) (number >> 8), (byte) number});
    }

    private Transaction begin() {
        return new Transaction(rows, Fetched.NOTHING, (rows.newestLsn() + 1) << 16, Rules.ALL);
    }

    private void write(Consumer<Transaction> body) {
        Transaction transaction = begin();
        body.accept(transaction);
        unapplied.add(transaction.writeSet());
        rows.write(rows.newestLsn() + 1, unapplied.getLast());
    }

    private void apply() {
        var batch = new OrderedStore.Batch(List.copyOf(unapplied), OrderedStore.Applied.NOTHING);
        unapplied.clear();
        rows.applying();
        store.apply(new TreeMap<>(Map.of(0, batch)), _ -> rows.applied(rows.newestLsn()));
        store.step();
    }

    /// Writes a collection of rows with 100 bytes each, and returns its generation.
    private long create(int count) {
        long generation = begin().newGeneration();
        write(transaction -> {
            assertThat(transaction.newGeneration()).isEqualTo(generation);
            for (int i = 0; i < count; i++) transaction.putElement(element(generation, i), new byte[100]);
        });
        return generation;
    }

    private long cachedCount(long generation) {
        RowKey start = KEY.element(generation, new byte[0]);
        return begin().countCached(start, Key.elementsOf(start, true));
    }

    private void bury(long generation) {
        write(transaction -> {
            transaction.putRow(KEY.buried(generation), new byte[0]);
            transaction.deleteRow(KEY.head());
        });
    }

    @Test
    void itIsReadWithoutTheStore() {
        long generation = create(100);
        apply();
        store.isWarm = false;

        assertThat(cachedCount(generation)).isEqualTo(100);
        assertThat(begin().row(element(generation, 7))).isPresent();
        assertThat(begin().row(element(generation, 100))).isEmpty();
    }

    @Test
    void itsRowsEnterTheRowCacheOnlyOnceAValueIsTooLongForItsRange() {
        long generation = create(100);
        apply();
        assertThat(begin().row(element(generation, 7))).isPresent();
        assertThat(memory.cachedRowCount()).isZero();

        byte[] longValue = new byte[RangeSet.VALUE_BYTES_MAX + 1];
        write(transaction -> transaction.putElement(element(generation, 7), longValue));
        apply();
        store.isWarm = false;
        assertThat(begin().row(element(generation, 7)).orElseThrow()).isEqualTo(longValue);
        assertThat(begin().row(element(generation, 8))).isPresent();
        assertThat(memory.cachedRowCount()).isEqualTo(2);
    }

    @Test
    void itIsDroppedWhenItTakesHalfOfTheMemoryWithoutAReadInOrder() {
        assertThat(cachedCount(create(5_000))).isNegative();
        assertThat(memory.ranges().bytes()).isZero();
    }

    @Test
    void aCrowdedCacheDropsABuriedCollectionFirstAndThenTheOneThatWasNotReadForLongest() {
        long old = create(800);
        for (int i = 0; i < 5; i++) memory.ranges().age(RangeCache.ROUND_CHANGES);
        long read = create(800);
        long buried = createUntilCrowded();
        bury(buried);
        memory.ranges().age(RangeCache.ROUND_CHANGES);
        assertThat(areCached(old, read, buried)).containsExactly(true, true, false);

        long newest = createUntilCrowded();
        memory.ranges().age(RangeCache.ROUND_CHANGES);
        assertThat(areCached(old, read, newest)).containsExactly(false, true, true);
    }

    private long createUntilCrowded() {
        long generation = create(1);
        for (int i = 1; memory.ranges().bytes() <= RANGE_BYTES / 16 * 7; i++) {
            RowKey row = element(generation, i);
            write(transaction -> transaction.putElement(row, new byte[100]));
        }
        assertThat(areCached(generation)).containsExactly(true);
        return generation;
    }

    private List<Boolean> areCached(long... generations) {
        return LongStream.of(generations)
                .mapToObj(each -> rows.ranges().has(element(each, 0)))
                .toList();
    }

    @Test
    void nothingIsLeftOfItAfterTheSweep() {
        long generation = create(100);
        bury(generation);
        write(transaction -> {
            for (int i = 0; i < 100; i++) transaction.deleteRow(element(generation, i));
            transaction.deleteRow(KEY.buried(generation));
        });
        assertThat(rows.ranges().isEmpty()).isTrue();
        assertThat(memory.ranges().bytes()).isZero();
    }

    @Test
    void aRangeDeletesItAtOnceAndLeavesTheOthersCached() {
        long other = create(100);
        long generation = create(100);
        apply();
        bury(generation);
        write(transaction -> transaction.deleteElements(
                Key.elementsOf(KEY.buried(generation), false), Key.elementsOf(KEY.buried(generation), true)));
        assertThat(unapplied.getLast().flushes()).isFalse();
        assertThat(areCached(other, generation)).containsExactly(true, false);

        apply();
        store.isWarm = true;
        assertThat(rowCount(begin(), generation)).isZero();
        assertThat(rowCount(begin(), other)).isEqualTo(100);
    }

    /// A leader that is cut off shows the committed state to eventual reads.
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aReadAsOfAnOlderRecordFindsItAfterARangeHasDeletedIt(boolean isApplied, boolean isFlush) {
        store.isWarm = true;
        long generation = create(100);
        if (isApplied) apply();
        long committed = rows.newestLsn();
        write(
                isFlush
                        ? Transaction::clear
                        : transaction -> transaction.deleteElements(
                                Key.elementsOf(KEY.buried(generation), false),
                                Key.elementsOf(KEY.buried(generation), true)));

        assertThat(rowCount(Transaction.reading(rows, Fetched.NOTHING, 1, committed, Rules.ALL), generation))
                .isEqualTo(100);
        assertThat(rowCount(begin(), generation)).isZero();
    }

    private static int rowCount(Transaction transaction, long generation) {
        RowKey start = KEY.element(generation, new byte[0]);
        var all = new Scan(start, Key.elementsOf(start, true), 200, Scan.ALL);
        return transaction.read(all, all).rows().size();
    }

    /// Writes skip the row cache for kinds of rows that were never read singly. It must not miss one that it has.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void singleReadsFindTheNewestRowsWhileItIsCachedAndAfterwards(long seed) {
        store.isWarm = true;
        var random = new SplittableRandom(seed);
        for (int collection = 0; collection < 50; collection++) {
            long generation = create(1);
            Map<Integer, byte[]> model = new TreeMap<>(Map.of(0, new byte[100]));
            for (int step = 0; step < 100; step++) {
                int number = random.nextInt(9);
                RowKey row = element(generation, number);
                switch (random.nextInt(10)) {
                    case 0 -> apply();
                    case 1, 2 -> {
                        model.remove(number);
                        write(transaction -> transaction.deleteRow(row));
                    }
                    case 3, 4, 5, 6 -> {
                        byte[] value = new byte[random.nextInt(30) == 0 ? 5_000 : random.nextInt(4)];
                        random.nextBytes(value);
                        model.put(number, value);
                        write(transaction -> transaction.putElement(row, value));
                    }
                    default -> {
                        Version found = Objects.requireNonNull(rows.find(row));
                        assertThat(found.isAbsent() ? null : found.value()).isEqualTo(model.get(number));
                    }
                }
                if (step == 2 * collection) rows.ranges().clear();
            }
        }
    }
}
