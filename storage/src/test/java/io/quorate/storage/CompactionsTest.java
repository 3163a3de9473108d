package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An idle store gives the space of deleted rows back, and its reads stop passing them.
class CompactionsTest {
    private static final int ROWS = 4_000;
    private static final int VALUE_BYTES = 1_000;
    private static final long BYTES = (long) ROWS * VALUE_BYTES;

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    private Path folder;

    private StoreDriver driver;
    private long lsn;

    @BeforeEach
    void open() throws UnusableStoreException {
        driver = new StoreDriver(folder);
    }

    @AfterEach
    void close() {
        driver.close();
    }

    private void apply(int count, IntFunction<WriteSet.Change> change) {
        var changes = IntStream.range(0, count).mapToObj(change).toArray(WriteSet.Change[]::new);
        assertThat(driver.apply(++lsn, changes)).isEqualTo(new OrderedStore.Outcome.Done());
    }

    private void fill(String prefix, int count, int valueBytes) {
        apply(count, i -> {
            byte[] value = new byte[valueBytes];
            random.nextBytes(value);
            return StoreDriver.put(prefix + i, value);
        });
        driver.flush();
    }

    private void delete(String prefix, int count) {
        apply(count, i -> new WriteSet.Change.Delete(StoreDriver.key(prefix + i)));
    }

    private void idle() {
        for (int i = 0; i <= Compactions.CALM_LOOKS_MIN; i++) driver.store.compactWhatIsDue();
    }

    private long fileBytes() {
        return driver.store.estimates().orElseThrow().fileBytes();
    }

    private Page everything() {
        return StoreDriver.answerOf(driver.fetch(StoreDriver.everything()));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(".sst")).sorted().toList();
        }
    }

    @Test
    void deletedRowsGiveTheirSpaceBackAndTheOthersStay() {
        fill("k", ROWS, VALUE_BYTES);
        delete("k", ROWS - 100);
        assertThat(fileBytes()).isGreaterThan(BYTES);
        assertThat(everything().deadCount()).isGreaterThan(ROWS);
        idle();
        assertThat(fileBytes()).isLessThan(BYTES / 10);
        assertThat(everything().rows()).hasSize(100);
        assertThat(everything().deadCount()).isZero();
    }

    @Test
    void fewLargeRowsAmongManySmallOnesGiveTheirSpaceBack() {
        fill("small", 20_000, 1);
        fill("large", 4, 1_000_000);
        delete("large", 4);
        idle();
        assertThat(fileBytes()).isLessThan(BYTES / 4);
    }

    @Test
    void rowsThatLoseTheirValuesGiveTheSpaceBack() {
        fill("k", ROWS, VALUE_BYTES);
        fill("k", ROWS, 1);
        idle();
        assertThat(fileBytes()).isLessThan(BYTES / 10);
    }

    @Test
    void aDeletedRangeGivesItsSpaceBack() {
        fill("k", ROWS, VALUE_BYTES);
        RowKey end = RowKey.startOf(RowKey.END_OF_DATA_SPACES);
        apply(1, _ -> new WriteSet.Change.DeleteRange(RowKey.startOf(RowKey.HEAD_SPACE), end));
        idle();
        assertThat(fileBytes()).isLessThan(BYTES / 100);
    }

    @Test
    void aDroppedPartitionGivesItsSpaceBack() {
        fill("k", ROWS, VALUE_BYTES);
        driver.await((Consumer<OrderedStore.Outcome> then) -> driver.store.clear(0, then));
        idle();
        assertThat(fileBytes()).isLessThan(BYTES / 100);
    }

    @Test
    void deletionsBeforeARestartGiveTheirSpaceBack() throws UnusableStoreException {
        fill("k", ROWS, VALUE_BYTES);
        delete("k", ROWS);
        driver.flush();
        driver.close();
        driver = new StoreDriver(folder);
        idle();
        assertThat(fileBytes()).isLessThan(BYTES / 10);
    }

    @Test
    void versionsThatReadsKeepPassingAreCompacted() {
        for (int i = 0; i < 6; i++) apply(ROWS, number -> StoreDriver.put("k" + number, new byte[1]));
        assertThat(everything().deadCount()).isEqualTo(5 * ROWS);
        for (int i = 0; i < 30; i++) everything();
        driver.store.compactWhatIsDue();
        assertThat(everything().deadCount()).isZero();
    }

    @Test
    void aFewDeletionsAreNotWorthACompaction() throws IOException {
        fill("k", ROWS, VALUE_BYTES);
        List<Path> before = files();
        delete("k", ROWS / 20);
        idle();
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aBusyStoreWaitsLongerForFurtherDeletions() {
        fill("k", ROWS, VALUE_BYTES);
        delete("k", 3_000);
        for (int look = 0; look <= Compactions.BUSY_LOOKS_MIN; look++) {
            assertThat(fileBytes()).isGreaterThan(BYTES);
            String prefix = "w" + look + "/";
            apply(Compactions.BUSY_ROWS, number -> StoreDriver.put(prefix + number, new byte[1]));
            driver.store.compactWhatIsDue();
        }
        assertThat(fileBytes()).isLessThan(BYTES / 2);
    }

    @Test
    void aCompactionWaitsWhileDeletionsGoOn() throws IOException {
        fill("k", ROWS, VALUE_BYTES);
        List<Path> before = files();
        for (int digit = 1; digit <= 3; digit++) {
            delete("k" + digit, 1_000);
            driver.store.compactWhatIsDue();
        }
        assertThat(files()).isEqualTo(before);
        idle();
        assertThat(fileBytes()).isLessThan(BYTES / 2);
    }
}
