package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.RocksDBException;

/// Writes a [Backup] row by row, for rows that are spread over several nodes.
///
/// All methods block. For one thread at a time, and not the shard's.
public final class BackupWriter implements AutoCloseable {
    private final Path target;
    private final UnfinishedBackup unfinished;
    private final RocksDatabase database;
    private final DiskWrites writes;
    private final long keptFreeBytes;
    private boolean isOpen = true;

    private BackupWriter(Path target, UnfinishedBackup unfinished, RocksDatabase database, long keptFreeBytes) {
        this.target = target;
        this.unfinished = unfinished;
        this.database = database;
        this.keptFreeBytes = keptFreeBytes;
        writes = new DiskWrites(database, new Garbage());
    }

    /// Begins a backup.
    ///
    /// @param target the backup's folder, which must not exist; its parent must
    /// @param keptFreeBytes free space that the backup must leave on the disk
    /// @throws UnusableStoreException if no backup can be made there
    public static BackupWriter begin(Path target, long keptFreeBytes) throws UnusableStoreException {
        try {
            UnfinishedBackup unfinished = UnfinishedBackup.begin(target);
            try {
                var database = RocksDatabase.open(unfinished.scratch(), RocksConfig.DEFAULT);
                return new BackupWriter(target, unfinished, database, keptFreeBytes);
            } catch (UnusableStoreException failure) {
                unfinished.close();
                throw failure;
            }
        } catch (IOException | UnusableStoreException failure) {
            throw Backup.notMade(target, failure);
        }
    }

    /// Adds rows to the backup.
    ///
    /// @param rows with the mark of a single node's partition
    public OrderedStore.Outcome write(OrderedStore.Batch rows) {
        try {
            long free = Files.getFileStore(unfinished.scratch()).getUsableSpace();
            if (free < keptFreeBytes) {
                return new OrderedStore.Outcome.NoSpace("a backup must leave " + keptFreeBytes
                        + " bytes free for the node, but only " + free + " are free: make it on another disk");
            }
        } catch (IOException failure) {
            return new OrderedStore.Outcome.Failed(failure.toString());
        }
        return writes.apply(List.of(new RowBatch.Part(0, Run.PLAIN, rows)), _ -> {});
    }

    /// Completes the backup after the last row.
    ///
    /// @param leftOut see [BackupManifest#leftOut()]
    /// @throws UnusableStoreException if that fails; the target then does not exist
    public BackupManifest finish(Backup.Extras extras, List<String> leftOut) throws UnusableStoreException {
        try {
            OrderedStore.Outcome flushed = writes.flush();
            if (!(flushed instanceof OrderedStore.Outcome.Done))
                throw new IOException("its last rows were not flushed: " + flushed);
            database.checkpoint(unfinished.rows());
            closeDatabase();
            BackupFiles.delete(unfinished.scratch());
            return unfinished.complete(extras, leftOut);
        } catch (IOException | RocksDBException | UnusableStoreException failure) {
            throw Backup.notMade(target, failure);
        }
    }

    private void closeDatabase() {
        if (!isOpen) return;
        isOpen = false;
        writes.close();
        database.close();
    }

    /// Deletes the backup unless it is complete.
    @Override
    public void close() throws IOException {
        closeDatabase();
        unfinished.close();
    }
}
