package io.quorate.storage;

import static io.quorate.storage.StoreDriver.answerOf;
import static io.quorate.storage.StoreDriver.key;
import static io.quorate.storage.StoreDriver.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.WriteSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStoreTest {
    private static final OrderedStore.Outcome DONE = new OrderedStore.Outcome.Done();

    @TempDir
    private Path folder;

    @Test
    void aReadOfAViewEndsAtItsBound() throws UnusableStoreException {
        fill(1_000);
        try (var driver = new StoreDriver(folder)) {
            OrderedStore.View view = driver.await(then -> driver.store.open(0, then));
            OrderedStore.Fetched<Page> page = driver.await(then -> view.read(key("k500"), key("k502"), 1 << 20, then));
            assertThat(answerOf(page).rows()).extracting(Page.Row::key).containsExactly(key("k500"), key("k501"));
            view.close();
        }
    }

    @Test
    void aColdRowIsNotResidentUntilItIsFetched() throws UnusableStoreException {
        fill(1_000);
        try (var driver = new StoreDriver(folder)) {
            assertThat(OrderedStore.isNotResident(driver.store.get(0, key("k500"))))
                    .isTrue();
            assertThat(answerOf(driver.fetch("k500"))).hasSize(100);
            assertThat(driver.store.get(0, key("k500"))).hasSize(100);
        }
    }

    @Test
    void headsAreFoundWhileMostAreColdAndFromMemoryOnceTheyAreWarm() throws UnusableStoreException {
        int count = 4 * MemoryReads.COLD_HEADS;
        List<RowKey> heads = IntStream.range(0, count)
                .mapToObj(i -> Key.of(new byte[] {(byte) i}).head())
                .toList();
        var puts = heads.stream()
                .map(head -> new WriteSet.Change.Put(head, head.bytes()))
                .toArray(WriteSet.Change[]::new);
        try (var driver = new StoreDriver(folder)) {
            // The start reads the first block, which this row ends.
            driver.apply(1, new WriteSet.Change.Put(Key.headsFrom(0, 0), new byte[8_192]));
            driver.apply(2, puts);
            driver.flush();
        }
        try (var driver = new StoreDriver(folder)) {
            for (RowKey head : heads) assertThat(driver.store.get(0, head)).isSameAs(OrderedStore.NOT_RESIDENT);
            for (RowKey head : heads) {
                OrderedStore.Fetched<byte[]> fetched = driver.await(then -> driver.store.fetch(0, head, then));
                assertThat(answerOf(fetched)).isEqualTo(head.bytes());
            }

            driver.apply(3, puts);
            for (RowKey head : heads.subList(0, MemoryReads.COLD_HEADS)) {
                byte[] _ = driver.store.get(0, head);
            }
            for (RowKey head : heads.subList(MemoryReads.COLD_HEADS, count))
                assertThat(driver.store.get(0, head)).isEqualTo(head.bytes());
        }
    }

    @Test
    void expectedRowsAreAnsweredAsOthersAre() throws UnusableStoreException {
        try (var driver = new StoreDriver(folder)) {
            var values = Map.of("empty", new byte[0], "short", new byte[100], "long", new byte[5_000]);
            long lsn = 0;
            for (var each : values.entrySet()) driver.apply(++lsn, put(each.getKey(), each.getValue()));
            values.forEach((name, value) -> {
                driver.store.expect(0, key(name));
                assertThat(driver.read(name)).isEqualTo(value).isNotSameAs(OrderedStore.ABSENT);
                driver.store.expect(0, key(name));
                assertThat(answerOf(driver.fetch(name))).isEqualTo(value).isNotSameAs(OrderedStore.ABSENT);
                driver.store.expect(0, key(name));
                Page.Row row =
                        answerOf(driver.fetch(Scan.prefixOf(key(name)))).rows().getFirst();
                assertThat(row.length()).isEqualTo(value.length);
                assertThat(row.value()).hasSize(Math.min(value.length, Scan.PREFIX_BYTES));
            });
            driver.store.expect(0, key("none"));
            assertThat(driver.read("none")).isSameAs(OrderedStore.ABSENT);
            driver.store.expect(0, key("none"));
            assertThat(answerOf(driver.fetch(Scan.prefixOf(key("none")))).rows())
                    .isEmpty();
        }
    }

    @Test
    void anExpectedRowIsNeverOlderThanTheLastBatch() throws UnusableStoreException {
        try (var driver = new StoreDriver(folder)) {
            for (byte version = 1; version < 100; version++) {
                driver.store.expect(0, key("k"));
                driver.apply(version, put("k", new byte[] {version}));
                assertThat(driver.read("k")).containsExactly(version);
            }
        }
    }

    @Test
    void tokensAreFoundBeforeAndAfterARestartWhileNewOnesAreWritten() throws UnusableStoreException {
        byte[] value = {1};
        for (int start = 0; start < 3; start++) {
            try (var driver = new StoreDriver(folder)) {
                driver.store.readFromPageCache(() -> 0, () -> false);
                for (int count = 50 * start + 1; count <= 50 * (start + 1); count++) {
                    driver.apply(count, new WriteSet.Change.Put(token(count), value));
                    for (int i = 1; i <= count; i++)
                        assertThat(driver.store.get(0, token(i))).isEqualTo(value);
                    assertThat(OrderedStore.isAbsent(driver.store.get(0, token(count + 1))))
                            .isTrue();
                    driver.runWhatCame();
                }
                driver.flush();
            }
        }
    }

    private static RowKey token(int number) {
        return KeptRows.once(new byte[] {(byte) number});
    }

    @Test
    void aPageEndsEarlyIfItsRowsGrowWhenTheyAreConverted() throws UnusableStoreException {
        fill(1_000);
        var growing = new Scan.Filter() {
            @Override
            public Scan.Keep keep(byte[] key, byte[] value) {
                return Scan.Keep.ROW;
            }

            @Override
            public byte[] converted(byte[] key, byte[] part, int length) {
                return new byte[100 * length];
            }

            @Override
            public long pageBytesMax() {
                return 30_000;
            }
        };
        try (var driver = new StoreDriver(folder)) {
            Page page = answerOf(driver.fetch(new Scan(key("k"), key("l"), 1_000, growing)));
            assertThat(page.rows()).extracting(row -> row.value().length).containsExactly(10_000, 10_000, 10_000);
            assertThat(page.next()).isPresent();
        }
    }

    @Test
    void aRowThatABulkReadCannotDecodeFailsThatReadAlone() throws UnusableStoreException {
        fill(10);
        var failing = new Scan.Filter() {
            @Override
            public Scan.Keep keep(byte[] key, byte[] value) {
                throw new IllegalArgumentException("unknown type");
            }

            @Override
            public boolean isBulk() {
                return true;
            }
        };
        try (var driver = new StoreDriver(folder)) {
            assertThat(driver.fetch(new Scan(key("k"), key("l"), 10, failing)))
                    .isInstanceOf(OrderedStore.Fetched.Unreadable.class)
                    .asString()
                    .contains("unknown type");
            assertThat(driver.read("k5")).hasSize(100);
        }
    }

    @Test
    void rowsAreReadFromTheFilesAtOnceUntilThatIsSlow() throws UnusableStoreException {
        fill(1_000);
        try (var driver = new StoreDriver(folder)) {
            driver.apply(1_001, put("empty", new byte[0]), put("large", new byte[100_000]));
            driver.flush();
            var nanos = new AtomicLong();
            var stepNanos = new AtomicLong();
            driver.store.readFromPageCache(() -> nanos.addAndGet(stepNanos.get()), () -> true);
            assertThat(driver.store.get(0, key("k500"))).hasSize(100);
            assertThat(driver.store.get(0, key("large"))).hasSize(100_000);
            byte[] empty = driver.store.get(0, key("empty"));
            assertThat(empty).isEmpty();
            assertThat(OrderedStore.isAbsent(empty) || OrderedStore.isNotResident(empty))
                    .isFalse();
            assertThat(OrderedStore.isAbsent(driver.store.get(0, key("k5000")))).isTrue();
            stepNanos.set(2 * InlineReads.EXCESS_NANOS_MAX);
            assertThat(driver.store.get(0, key("k200"))).hasSize(100);
            driver.runWhatCame();
            assertThat(OrderedStore.isNotResident(driver.store.get(0, key("k800"))))
                    .isTrue();
        }
    }

    /// Otherwise each look at these rows would need another fetch.
    @Test
    void rowsThatWereFetchedBecauseTheyWereLookedForAreFoundFromThenOn() throws UnusableStoreException {
        fill(1_000);
        try (var driver = new StoreDriver(folder)) {
            var looked = new Scan(key("k500"), key("l"), 1, Scan.ALL);
            assertThat(driver.store.look(0, looked)).isNull();
            driver.fetch(new Scan(key("k500"), key("l"), Scan.wider(1), Scan.ALL));
            Page found = Objects.requireNonNull(driver.store.look(0, looked), "in memory");
            assertThat(found.rows()).hasSize(1);
        }
    }

    @Test
    void aRowThatWasNeverWrittenIsKnownToBeAbsentOnceTheFiltersAreInMemory() throws UnusableStoreException {
        fill(1_000);
        try (var driver = new StoreDriver(folder)) {
            driver.fetch("k500"); // loads the index and the filter
            int absent = 0;
            for (int i = 0; i < 1_000; i++) if (OrderedStore.isAbsent(driver.store.get(0, key("none" + i)))) absent++;
            // Ten bits a row give a false positive rate of about 1 %.
            assertThat(absent).isGreaterThan(950);
            assertThat(OrderedStore.isAbsent(answerOf(driver.fetch("none")))).isTrue();
        }
    }

    @Test
    void closingFlushesNothing() throws UnusableStoreException {
        try (var driver = new StoreDriver(folder)) {
            assertThat(driver.apply(1, put("a", new byte[1]))).isEqualTo(DONE);
            assertThat(driver.flush()).isEqualTo(DONE);
            assertThat(driver.apply(2, put("b", new byte[1]))).isEqualTo(DONE);
        }
        try (var driver = new StoreDriver(folder)) {
            assertThat(driver.store.applied(0).lsn()).isEqualTo(1);
            assertThat(OrderedStore.isAbsent(driver.read("b"))).isTrue();
        }
    }

    /// Copies the files of an open store, as a kill would leave them.
    @Test
    void aKillLeavesWhatWasFlushedWithItsMark(@TempDir Path copies) throws UnusableStoreException, IOException {
        Path killed = Files.createDirectory(copies.resolve("killed"));
        try (var driver = new StoreDriver(folder)) {
            driver.apply(1, put("a", new byte[1]));
            driver.flush();
            driver.apply(2, put("b", new byte[1]));
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : (Iterable<Path>) files::iterator) Files.copy(file, killed.resolve(file.getFileName()));
            }
        }
        try (var driver = new StoreDriver(killed)) {
            assertThat(driver.store.applied(0)).isEqualTo(new OrderedStore.Applied(1, 1, 1, 1));
            assertThat(answerOf(driver.fetch(StoreDriver.everything())).rows()).hasSize(1);
        }
    }

    @Test
    void readsBeyondTheBoundFailAndTheOthersAreAnswered() throws UnusableStoreException {
        fill(10);
        var oneWaits = new RocksConfig(8 << 20, 1 << 20, 2, 1, 1, 2);
        var release = new CountDownLatch(1);
        Scan.Filter slow = slowUntil(release);
        try (var driver = new StoreDriver(folder, oneWaits)) {
            List<OrderedStore.Fetched<?>> answers = new ArrayList<>();
            Scan scan = new Scan(key("k"), key("l"), Scan.UNBOUNDED, slow);
            int asked = 0;
            // The first read runs, the second waits and the third fails. If the reader has not taken the first
            // yet, the second fails.
            while (answers.isEmpty()) {
                driver.store.fetch(0, scan, answers::add);
                asked++;
                driver.runWhatCame();
            }
            assertThat(asked).isBetween(2, 3);
            assertThat(answers.getFirst()).isInstanceOf(OrderedStore.Fetched.Unreadable.class);
            release.countDown();
            int all = asked;
            driver.runUntil(() -> answers.size() == all);
            assertThat(answers.subList(1, all)).allMatch(answer -> answer instanceof OrderedStore.Fetched.Value);
        }
    }

    @Test
    void aRowIsFetchedWhileALongScanIsUnderWay() throws UnusableStoreException {
        fill(10);
        var oneReader = new RocksConfig(8 << 20, 1 << 20, 2, 1, 10, 2);
        var release = new CountDownLatch(1);
        try (var driver = new StoreDriver(folder, oneReader)) {
            List<OrderedStore.Fetched<Page>> scanned = new ArrayList<>();
            driver.store.fetch(0, new Scan(key("k"), key("l"), Scan.UNBOUNDED, slowUntil(release)), scanned::add);
            assertThat(answerOf(driver.fetch("k1"))).hasSize(100);
            assertThat(scanned).isEmpty();
            release.countDown();
            driver.runUntil(() -> !scanned.isEmpty());
        }
    }

    /// A filter that blocks a scan until it is released.
    private static Scan.Filter slowUntil(CountDownLatch release) {
        return (key, value) -> {
            await(release);
            return Scan.Keep.NOTHING;
        };
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupt);
        }
    }

    @Test
    void aBugInAFilterReachesTheShard() throws UnusableStoreException {
        fill(1);
        Scan.Filter broken = (key, value) -> {
            throw new IllegalStateException("a bug");
        };
        try (var driver = new StoreDriver(folder)) {
            var scan = new Scan(key("k"), key("l"), 1, broken);
            assertThatIllegalStateException()
                    .isThrownBy(() -> driver.fetch(scan))
                    .withMessage("a bug");
        }
    }

    @Test
    void aBatchLargerThanAllWriteBuffersIsApplied() throws UnusableStoreException {
        var small = new RocksConfig(8 << 20, 1 << 20, 2, 1, 1, 2);
        try (var driver = new StoreDriver(folder, small)) {
            for (int lsn = 1; lsn <= 20; lsn++) {
                assertThat(driver.apply(lsn, put("k" + lsn, new byte[4 << 20]))).isEqualTo(DONE);
            }
            assertThat(driver.flush()).isEqualTo(DONE);
            assertThat(answerOf(driver.fetch("k1"))).hasSize(4 << 20);
        }
    }

    @Test
    void estimatesTellWhatIsInMemoryAndInFiles() throws UnusableStoreException {
        try (var driver = new StoreDriver(folder)) {
            driver.apply(1, put("a", new byte[1 << 20]));
            StoreEstimates before = driver.store.estimates().orElseThrow();
            assertThat(before.writeBufferBytes()).isGreaterThan(1 << 20);
            assertThat(before.fileCount()).isZero();
            driver.flush();
            StoreEstimates after = driver.store.estimates().orElseThrow();
            assertThat(after.writeBufferBytes()).isLessThan(1 << 20);
            assertThat(after.fileCount()).isEqualTo(1);
            assertThat(after.fileBytes()).isGreaterThan(1 << 20);
            assertThat(after.backgroundErrorCount()).isZero();
        }
    }

    @Test
    void aClosedStoreHasNoEstimates() throws UnusableStoreException {
        RocksStore closed;
        try (var driver = new StoreDriver(folder)) {
            closed = driver.store;
        }
        assertThat(closed.estimates()).isEmpty();
    }

    /// Writes and flushes rows k0, k1, ... of 100 random bytes, and closes the store.
    private void fill(int rowCount) throws UnusableStoreException {
        var random = new Random(3);
        var puts = new WriteSet.Change[rowCount];
        for (int i = 0; i < rowCount; i++) {
            byte[] value = new byte[100];
            random.nextBytes(value);
            puts[i] = put("k" + i, value);
        }
        try (var driver = new StoreDriver(folder)) {
            assertThat(driver.apply(1, puts)).isEqualTo(DONE);
            assertThat(driver.flush()).isEqualTo(DONE);
        }
    }
}
