package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reads in key order, over ranges with many deleted rows.
class CachedRangesTest {
    private static final int KEYS = 2_000;

    /// Keeps the prefixes of rows with even numbers.
    private record Even() implements Scan.Filter {
        @Override
        public Scan.Keep keep(byte[] key, byte[] value) {
            return key[2] % 2 == 0 ? Scan.Keep.PREFIX : Scan.Keep.NOTHING;
        }

        @Override
        public boolean needsOnlyPrefixes() {
            return true;
        }
    }

    private final HandStore store = new HandStore();
    private final List<WriteSet> unapplied = new ArrayList<>();
    private RowMemory memory = new RowMemory(0);
    private Rows rows = new Rows(store, 0, memory, Rules.ALL);
    private int fetchCount;

    private static RowKey key(int number) {
        return new RowKey(new byte[] {RowKey.STATE_SPACE, (byte) (number >> 8), (byte) number});
    }

    private static WriteSet.Change put(int number) {
        return new WriteSet.Change.Put(key(number), new byte[] {1});
    }

    private static WriteSet.Change delete(int number) {
        return new WriteSet.Change.Delete(key(number));
    }

    private void write(WriteSet.Change... changes) {
        var writeSet = new WriteSet(1, 0, 0, List.of(changes));
        rows.write(rows.newestLsn() + 1, writeSet);
        unapplied.add(writeSet);
    }

    private void apply() {
        var batch = new OrderedStore.Batch(List.copyOf(unapplied), OrderedStore.Applied.NOTHING);
        unapplied.clear();
        rows.applying();
        store.apply(new TreeMap<>(Map.of(0, batch)), _ -> rows.applied(rows.newestLsn()));
        store.step();
    }

    /// Runs a body until it has all that it needs.
    private <T> T run(Function<Transaction, T> body) {
        var fetched = new Fetched(rows.appliedLsn());
        while (true) {
            try {
                return body.apply(new Transaction(rows, fetched, 1, Rules.ALL));
            } catch (NotResidentException missing) {
                for (Scan scan : missing.scans()) {
                    fetchCount++;
                    store.fetch(0, scan, page -> fetched.add(scan, ((OrderedStore.Fetched.Value<Page>) page).value()));
                    store.step();
                }
            }
        }
    }

    private static List<Page.Row> first(Transaction transaction, int from, int to, int count, Consumer<Page> witness) {
        List<Page.Row> found = new ArrayList<>();
        for (var next = Optional.of(key(from)); next.isPresent() && found.size() < count; ) {
            var scan = new Scan(next.get(), key(to), count - found.size(), Scan.ALL);
            Page page = transaction.read(scan, new Scan(scan.from(), scan.to(), Scan.wider(count), Scan.ALL));
            witness.accept(page);
            found.addAll(page.rows());
            next = page.next();
        }
        return found;
    }

    private static List<Page.Row> even(Transaction transaction, int from, int to, int count) {
        List<Page.Row> found = new ArrayList<>();
        for (var next = Optional.of(key(from)); next.isPresent(); ) {
            Page page = transaction.scan(new Scan(next.get(), key(to), count, new Even()));
            found.addAll(page.rows());
            next = page.next();
        }
        return found;
    }

    private void leaveTombstones(int from, int to) {
        for (int i = from; i < to; i++) write(put(i));
        for (int i = from; i < to; i++) write(delete(i));
    }

    @Test
    void aQueueInTheOverlayPassesFewTombstonesHoweverManyItHasLeft() {
        for (int i = 0; i < 100; i++) write(put(i));
        List<Page> pages = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            write(put(100 + i), delete(i));
            List<Page.Row> head = run(transaction -> first(transaction, 0, KEYS, 1, pages::add));
            assertThat(head).extracting(Page.Row::key).containsExactly(key(i + 1));
        }
        assertThat(pages.stream().mapToLong(Page::deadCount).sum()).isLessThan(16 * 1_000);
    }

    @Test
    void aReadThatBeginsInFrontOfACachedRangeDoesNotPassItsTombstones() {
        leaveTombstones(1_000, 1_900);
        write(put(1_900));
        run(transaction -> first(transaction, 1_000, KEYS, 1, _ -> {}));
        List<Page> pages = new ArrayList<>();
        List<Page.Row> found = run(transaction -> first(transaction, 999, KEYS, 1, pages::add));
        assertThat(found).extracting(Page.Row::key).containsExactly(key(1_900));
        assertThat(pages).extracting(Page::deadCount).containsOnly(0L);
    }

    @Test
    void aFilteredScanOverTombstonesIsRepeatedWithoutTheStore() {
        leaveTombstones(0, 500);
        write(put(100), put(101));
        run(transaction -> even(transaction, 0, KEYS, 1_000));
        write(put(102), delete(100));
        fetchCount = 0;
        List<Page.Row> found = run(transaction -> even(transaction, 0, KEYS, 1_000));
        assertThat(found).extracting(Page.Row::key).containsExactly(key(102));
        assertThat(fetchCount).isZero();
    }

    @Test
    void keysThatAreListedOftenAreListedWithoutTheStoreAndWithLaterWrites() {
        List<RowKey> heads = IntStream.range(0, 50)
                .mapToObj(i -> Key.of(new byte[] {(byte) i}).head())
                .sorted()
                .toList();
        for (RowKey head : heads) write(new WriteSet.Change.Put(head, new byte[] {Head.STRING}));
        apply();
        var scan = new Scan(Key.headsFrom(0, 0), Key.headsFrom(0, Key.PLACES), 10, new Even());
        for (int i = 1; i < RangeCache.MISSES_MIN / 2; i++) run(transaction -> transaction.scan(scan));
        assertThat(rows.ranges().isEmpty()).isTrue();
        for (int i = 0; i < RangeCache.MISSES_MIN; i++) run(transaction -> transaction.scan(scan));

        fetchCount = 0;
        Page before = run(transaction -> transaction.scan(scan));
        RowKey replaced = before.rows().getFirst().key();
        write(new WriteSet.Change.Put(replaced, new byte[] {Head.STRING, 7}));
        Page after = run(transaction -> transaction.scan(scan));

        assertThat(fetchCount).isZero();
        assertThat(after.next()).contains(heads.get(10));
        assertThat(after.rows().getFirst().value()).containsExactly(Head.STRING, 7);
    }

    @Test
    void searchesThatKeepFindingTheSameRowStopAskingTheStore() {
        write(put(1_000));
        apply();
        store.isWarm = false;
        for (int i = 0; i < 500; i++) {
            int from = i;
            List<Page.Row> found = run(transaction -> first(transaction, from, KEYS, 1, _ -> {}));
            assertThat(found).extracting(Page.Row::key).containsExactly(key(1_000));
        }
        assertThat(fetchCount).isEqualTo(RangeCache.SEARCHES_MIN);
    }

    @Test
    void aSearchThatBeginsAtARowOfTheOverlayDoesNotAskTheStore() {
        write(put(7));
        store.isWarm = false;
        List<Page.Row> found = run(transaction -> first(transaction, 7, KEYS, 1, _ -> {}));
        assertThat(found).extracting(Page.Row::key).containsExactly(key(7));
        assertThat(fetchCount).isZero();
    }

    @Test
    void theFrontOfABusyQueueIsReadAhead() {
        for (int i = 0; i < KEYS; i++) write(put(i));
        apply();
        store.isWarm = true;
        for (int i = 0; i < RangeCache.SEARCHES_MIN; i++) {
            assertThat(memory.ranges().bytes()).isZero();
            rows.readAhead(key(i), key(KEYS));
        }
        write(delete(400));
        store.isWarm = false;

        List<Page.Row> found = run(transaction -> first(transaction, 400, KEYS, 1, _ -> {}));

        assertThat(found).extracting(Page.Row::key).containsExactly(key(401));
        assertThat(fetchCount).isZero();
    }

    @Test
    void aRangeWithoutTombstonesTakesNoMemory() {
        for (int i = 0; i < 500; i++) write(put(i));
        run(transaction -> first(transaction, 0, KEYS, 500, _ -> {}));
        assertThat(memory.ranges().bytes()).isZero();
    }

    @Test
    void aRangeThatIsOnlyWrittenIsDropped() {
        leaveTombstones(0, 500);
        write(put(7));
        run(transaction -> first(transaction, 0, KEYS, 500, _ -> {}));
        for (int i = 0; i < RangeSet.UNREAD_WRITES_MIN; i++) write(put(7));
        assertThat(memory.ranges().bytes()).isPositive();
        for (int i = 0; i < 10; i++) write(put(7));
        assertThat(memory.ranges().bytes()).isZero();
    }

    @Test
    void aTransactionThatSeesAnOlderStateDoesNotReadTheCache() {
        leaveTombstones(0, 500);
        write(put(7));
        long shownLsn = rows.newestLsn();
        write(delete(7), put(8));
        run(transaction -> first(transaction, 0, KEYS, 500, _ -> {}));
        var older = Transaction.reading(rows, Fetched.NOTHING, 1, shownLsn, Rules.ALL);
        assertThat(first(older, 0, KEYS, 500, _ -> {}))
                .extracting(Page.Row::key)
                .containsExactly(key(7));
    }

    @ParameterizedTest
    @CsvSource({"1, 32000", "2, 32000", "3, 64000", "4, 1000000", "5, 1000000"})
    void readsFindTheNewestRowsWhateverIsWrittenCutOrDropped(long seed, long cacheBytes) {
        memory = new RowMemory(0, 8 * cacheBytes, RowMemory.COMMAND_BYTES_MAX);
        rows = new Rows(store, 0, memory, Rules.ALL);
        var random = new SplittableRandom(seed);
        NavigableMap<RowKey, byte[]> model = new TreeMap<>();
        int cachedSteps = 0;
        for (int step = 0; step < 1_000; step++) {
            for (int i = 0; i < 20; i++) write(change(random, model));
            switch (random.nextInt(100)) {
                case 0 -> {
                    rows.cutAfter(rows.appliedLsn());
                    unapplied.clear();
                    model = new TreeMap<>(store.rows(0));
                }
                case 1 -> {
                    write(new WriteSet.Change.DeleteRange(key(0), key(KEYS)));
                    model.clear();
                }
                case 2, 3 -> apply();
                case 4 -> memory.ranges().age(RangeCache.ROUND_CHANGES);
                default -> store.isWarm = random.nextInt(4) > 0;
            }
            compare(random, new TreeMap<>(model));
            assertThat(memory.ranges().bytes()).isBetween(0L, cacheBytes);
            if (memory.ranges().bytes() > 0) cachedSteps++;
        }
        assertThat(cachedSteps).isGreaterThan(500);
        rows.become(OrderedStore.Applied.NOTHING);
        assertThat(memory.ranges().bytes()).isZero();
    }

    private static WriteSet.Change.OfRow change(SplittableRandom random, Map<RowKey, byte[]> model) {
        RowKey key = key(random.nextInt(KEYS));
        if (random.nextInt(5) > 0) {
            model.remove(key);
            return new WriteSet.Change.Delete(key);
        }
        byte[] value = new byte[random.nextInt(50) == 0 ? 1_500 : random.nextInt(30)];
        random.nextBytes(value);
        model.put(key, value);
        return new WriteSet.Change.Put(key, value);
    }

    /// Reads a random range in a transaction that may have writes of its own.
    private void compare(SplittableRandom random, NavigableMap<RowKey, byte[]> model) {
        List<WriteSet.Change.OfRow> own = new ArrayList<>();
        for (int i = random.nextBoolean() ? 0 : 30; i > 0; i--) own.add(change(random, model));
        int from = random.nextInt(KEYS);
        int to = Math.min(KEYS, from + 1 + random.nextInt(KEYS / 2));
        int count = random.nextInt(10) == 0 ? 2_000 : Math.max(1, random.nextInt(-20, 40));
        boolean readsAhead = from % 8 == 0;
        boolean isFiltered = random.nextInt(3) == 0;
        List<Page.Row> found = run(transaction -> {
            for (WriteSet.Change.OfRow change : own) {
                if (change instanceof WriteSet.Change.Put put) transaction.putRow(put.key(), put.value());
                else transaction.deleteRow(change.key());
            }
            for (int i = 0; readsAhead && i < RangeCache.SEARCHES_MIN; i++) transaction.readAhead(key(from), key(to));
            return isFiltered ? even(transaction, from, to, count) : first(transaction, from, to, count, _ -> {});
        });
        List<Page.Row> expected = new ArrayList<>();
        var scan = new Scan(key(from), key(to), count, isFiltered ? new Even() : Scan.ALL);
        model.subMap(scan.from(), scan.to()).forEach((key, value) -> scan.keep(key.bytes(), value, expected));
        assertThat(texts(found))
                .isEqualTo(
                        texts(expected.stream().limit(isFiltered ? KEYS : count).toList()));
    }

    private static List<String> texts(List<Page.Row> rows) {
        return rows.stream()
                .map(row -> row.key() + " " + row.length() + " " + Arrays.hashCode(row.value()))
                .toList();
    }
}
