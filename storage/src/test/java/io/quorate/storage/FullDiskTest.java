package io.quorate.storage;

import static io.quorate.core.Waiting.await;
import static io.quorate.storage.StoreDriver.answerOf;
import static io.quorate.storage.StoreDriver.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.store.OrderedStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rows on a full disk. Needs root to mount a disk that is small enough to fill.
@Tag("slow")
class FullDiskTest {
    private static final OrderedStore.Outcome DONE = new OrderedStore.Outcome.Done();
    private static final int VALUE_BYTES = 64 * 1024;
    /// The smallest write buffers, so that rows soon reach the disk.
    private static final RocksConfig SMALL = new RocksConfig(8 << 20, 1 << 20, 2, 1, 100, 2);

    private final Random random = new Random(4);
    private long lsn;
    private SmallDisk disk;

    @TempDir
    private Path folder;

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        disk = new SmallDisk(folder, 24);
    }

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        disk.unmount();
    }

    @Test
    void nodesThatShareADiskDoNotFillItWithTheirReserves() throws IOException {
        disk.fillUpTo(10 << 20);
        List<DiskReserve> reserves = new ArrayList<>();
        for (String name : List.of("a", "b", "c"))
            reserves.add(new DiskReserve(Files.createDirectory(folder.resolve(name)), 4 << 20));
        for (int i = 0; i < 150; i++) {
            DiskReserve reserve = reserves.get(i % 3);
            reserve.look();
            assertThat(reserve.state()).isEqualTo(DiskState.ROOMY);
        }

        var compressed = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(compressed)) {
            Files.copy(folder.resolve("a/RESERVE"), out);
        }
        assertThat(compressed.size()).isGreaterThan(3 << 20);
    }

    @Test
    void theReserveOutlastsAProgramThatFillsTheDisk() throws IOException {
        var reserve = new DiskReserve(folder, 16 << 20);
        reserve.look();
        assertThat(reserve.state()).isEqualTo(DiskState.ROOMY);

        disk.fillUpTo(0);
        reserve.look();
        assertThat(reserve.state()).isEqualTo(DiskState.SPENT);
        assertThat(folder.toFile().getUsableSpace()).isZero();
        for (int i = 0; i < 20; i++) reserve.look();
        assertThat(reserve.state()).isEqualTo(DiskState.FULL);
        assertThat(folder.toFile().getUsableSpace()).isGreaterThan(3 << 20);

        disk.fillUpTo(0);
        reserve.look();
        assertThat(reserve.state()).isEqualTo(DiskState.EXHAUSTED);
        DiskReserve.makeRoomToStart(folder);
        assertThat(folder.toFile().getUsableSpace()).isPositive();

        disk.makeRoom();
        reserve.look();
        assertThat(reserve.state()).isEqualTo(DiskState.ROOMY);
    }

    @Test
    void aFullDiskRefusesWritesAnswersReadsAndLosesNothing() throws UnusableStoreException, IOException {
        Path rows = folder.resolve("rows");
        try (var driver = new StoreDriver(rows, SMALL)) {
            disk.fillUpTo(2 << 20);
            OrderedStore.Outcome outcome = DONE;
            while (outcome.equals(DONE)) outcome = applyNext(driver);
            assertThat(outcome).isInstanceOf(OrderedStore.Outcome.NoSpace.class);
            assertThat(driver.flush()).isInstanceOf(OrderedStore.Outcome.NoSpace.class);
            long applied = lsn - 1;
            assertThat(answerOf(driver.fetch("k1"))).hasSize(VALUE_BYTES);
            assertThat(answerOf(driver.fetch("k" + applied))).hasSize(VALUE_BYTES);
            assertThat(answerOf(driver.fetch(StoreDriver.everything())).rows()).hasSize((int) applied);
            disk.makeRoom();
            retry(() -> apply(driver));
            assertThat(driver.flush()).isEqualTo(DONE);
        }
        try (var driver = new StoreDriver(rows, SMALL)) {
            assertThat(driver.store.applied(0).lsn()).isEqualTo(lsn);
            assertThat(answerOf(driver.fetch(StoreDriver.everything())).rows()).hasSize((int) lsn);
        }
    }

    /// RocksDB recovers only while no flush is scheduled, and the shard retries a failed one 20 times a second.
    @Test
    void aStoreRecoversWhileFlushesAreRequestedAllTheTime() throws UnusableStoreException, IOException {
        try (var driver = new StoreDriver(folder.resolve("rows"), SMALL)) {
            disk.fillUpTo(0);
            assertThat(applyNext(driver)).isEqualTo(DONE);
            assertThat(driver.flush()).isInstanceOf(OrderedStore.Outcome.NoSpace.class);
            disk.makeRoom();
            retry(driver::flush);
            assertThat(applyNext(driver)).isEqualTo(DONE);
        }
    }

    @Test
    void aStoreCanBeClosedWhileTheDiskIsFullAndKeepsWhatWasFlushed() throws UnusableStoreException, IOException {
        Path rows = folder.resolve("rows");
        try (var driver = new StoreDriver(rows, SMALL)) {
            assertThat(applyNext(driver)).isEqualTo(DONE);
            assertThat(driver.flush()).isEqualTo(DONE);
            disk.fillUpTo(0);
            assertThat(applyNext(driver)).isEqualTo(DONE);
            assertThat(driver.flush()).isInstanceOf(OrderedStore.Outcome.NoSpace.class);
        }
        disk.makeRoom();
        try (var driver = new StoreDriver(rows, SMALL)) {
            assertThat(driver.store.applied(0).lsn()).isEqualTo(1);
        }
    }

    @Test
    void aStoreOnAFullDiskIsRefusedAndOpensWhenThereIsRoom() throws UnusableStoreException, IOException {
        Path rows = folder.resolve("rows");
        disk.fillUpTo(0);
        assertThatExceptionOfType(UnusableStoreException.class)
                .isThrownBy(() -> RocksStore.open(rows, SMALL, Runnable::run))
                .withMessageContainingAll("No space left", "make room");
        disk.makeRoom();
        try (var driver = new StoreDriver(rows, SMALL)) {
            assertThat(applyNext(driver)).isEqualTo(DONE);
        }
    }

    private OrderedStore.Outcome applyNext(StoreDriver driver) {
        lsn++;
        return apply(driver);
    }

    /// Retries until it succeeds, as the shard does: RocksDB checks for free space every five seconds and does not
    /// report when it has resumed.
    private static void retry(Supplier<OrderedStore.Outcome> refused) {
        OrderedStore.Outcome outcome = await().alias("there is room again")
                .until(refused::get, each -> !(each instanceof OrderedStore.Outcome.NoSpace));
        assertThat(outcome).isEqualTo(DONE);
    }

    private OrderedStore.Outcome apply(StoreDriver driver) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return driver.apply(lsn, put("k" + lsn, value));
    }
}
