package io.quorate.storage;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.OrderedStore;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// A store that stops does not wait for a compaction, which may take minutes.
@Timeout(120)
class CancelledCompactionTest {
    /// So slow that no compaction ends by itself.
    private static final long CRAWL_BYTES = 1_000;

    private final Garbage garbage = new Garbage();

    @TempDir
    private Path folder;

    private RocksDatabase database;
    private RocksDB db;
    private Compactions compactions;
    private Thread looking;

    /// Fills level 0 with files that overlap.
    @BeforeEach
    void fill() throws UnusableStoreException, RocksDBException {
        database = RocksDatabase.open(folder, RocksConfig.DEFAULT);
        db = database.db();
        compactions = new Compactions(database, folder, garbage, OrderedStore.Outcome.Done::new);
        looking = Thread.ofPlatform().unstarted(compactions::look);
        letRocksCompact(false);
        var random = new SplittableRandom(1);
        try (var waiting = new FlushOptions().setWaitForFlush(true)) {
            for (int file = 0; file < RocksDatabase.LEVEL_0_FILES_MAX; file++) {
                for (int row = 0; row < 50; row++) {
                    byte[] value = new byte[10_000];
                    random.nextBytes(value);
                    db.put(StoreDriver.key("k" + row + "/" + file).bytes(), value);
                }
                db.flush(waiting);
            }
        }
        database.pace().limiter().setBytesPerSecond(CRAWL_BYTES);
        garbage.add(new Garbage.Span(new byte[] {1}, new byte[] {2}, 1L << 30, 0));
    }

    @AfterEach
    void close() throws InterruptedException, RocksDBException {
        cancel();
        compactions.close();
        database.close();
    }

    @Test
    void theCompactionOfARangeIsAbandoned() throws Exception {
        List<String> before = files();
        looking.start();
        awaitCompactions(1);

        cancel();

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aCompactionThatRocksHasBegunIsAbandonedToo() throws Exception {
        List<String> before = files();
        letRocksCompact(true);
        awaitCompactions(1);
        looking.start();
        await().until(() -> Arrays.stream(looking.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("compactRange")));

        cancel();

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void theLastWriteAndFlushDoNotWaitForRoomInLevel0() throws Exception {
        List<String> before = files();
        letRocksCompact(true);
        awaitCompactions(1);
        assertThat(db.getLongProperty("rocksdb.is-write-stopped")).isOne();

        compactions.releaseWrites();

        assertThat(db.getLongProperty("rocksdb.is-write-stopped")).isZero();
        db.put(StoreDriver.key("last").bytes(), new byte[1]);
        try (var waiting = new FlushOptions().setWaitForFlush(true)) {
            db.flush(waiting);
        }
        assertThat(files()).containsAll(before).hasSize(before.size() + 1);
    }

    private void cancel() throws InterruptedException {
        compactions.cancel();
        database.pace().end();
        looking.join();
        awaitCompactions(0);
    }

    private void letRocksCompact(boolean isAllowed) throws RocksDBException {
        db.setOptions(MutableColumnFamilyOptions.builder()
                .setDisableAutoCompactions(!isAllowed)
                .build());
    }

    private void awaitCompactions(long count) {
        await().until(() -> db.getLongProperty("rocksdb.num-running-compactions") == count);
    }

    private List<String> files() {
        return db.getLiveFilesMetaData().stream()
                .map(LiveFileMetaData::fileName)
                .sorted()
                .toList();
    }
}
