package io.quorate.server;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.Inventory;
import io.quorate.core.backup.UploadRun;
import io.quorate.core.shard.Shard;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.backup.S3Backups;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.config.S3Address;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.SideThreads;
import io.quorate.server.script.LibraryFile;
import io.quorate.storage.Backup;
import io.quorate.storage.BackupManifest;
import io.quorate.storage.BackupWriter;
import io.quorate.storage.RocksStore;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the backups that clients ask for: one at a time, on a thread of their own, while the shard serves.
///
/// Called on the shard's thread, except [#close()].
final class Backups implements AutoCloseable {
    private static final OrderedStore.Outcome DONE = new OrderedStore.Outcome.Done();
    /// Longest wait of a stopping node for the piece that is being written.
    private static final int CLOSE_SECONDS_MAX = 10;

    /// A step on the writing thread.
    private interface Work {
        OrderedStore.Outcome run() throws IOException, UnusableStoreException;
    }

    /// The parts of a backup that only the shard's thread may read.
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Present(byte[] users, boolean isUpgraded) {}

    private final Path data;
    private final LongSupplier alarmFreeBytes;
    private final Supplier<byte[]> users;
    private final BooleanSupplier isUpgraded;
    private final SideThreads writing;

    private final S3Backups s3;

    private boolean isRunning;
    /// The open backup that rows are written to. Belongs to the writing thread.
    private @Nullable BackupWriter unfinished;

    /// @param data the node's data folder: a backup on the same disk must leave room for it
    /// @param alarmFreeBytes free space on that disk below which an alarm is raised
    /// @param users the present users, as a backup has them
    /// @param isUpgraded see [Backup.Extras]
    Backups(
            Executor shardThread,
            Path data,
            LongSupplier alarmFreeBytes,
            Supplier<byte[]> users,
            BooleanSupplier isUpgraded) {
        this.users = users;
        this.isUpgraded = isUpgraded;
        s3 = new S3Backups(shardThread);
        writing = new SideThreads("backup", 1, shardThread);
        this.data = data;
        this.alarmFreeBytes = alarmFreeBytes;
    }

    /// Backs up a single node, with everything acknowledged so far.
    ///
    /// @param then receives the outcome, on the shard's thread
    void ofNode(Shard shard, RocksStore store, Path folder, Consumer<OrderedStore.Outcome> then) {
        begin(then, end -> {
            long began = System.nanoTime();
            shard.checkpoint(outcome -> {
                if (outcome instanceof OrderedStore.Outcome.Done) {
                    Present present = present();
                    write(() -> made(folder, Backup.write(store, folder, extras(present)), began), end);
                } else {
                    end.accept(outcome);
                }
            });
        });
    }

    /// Backs up the whole cluster, with everything acknowledged so far.
    ///
    /// @param then receives the outcome, on the shard's thread
    void ofCluster(ClusterNode node, Path folder, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        begin(then, end -> {
            long began = System.nanoTime();
            long alarm = alarmFreeBytes.getAsLong();
            write(() -> open(folder, alarm), opened -> {
                if (!(opened instanceof OrderedStore.Outcome.Done)) {
                    end.accept(opened);
                    return;
                }
                node.backUp((rows, told) -> write(() -> writer().write(rows), told), gaps, gathered -> {
                    // Not before: only now is the metadata known to have every acknowledged change.
                    Present present = present();
                    write(() -> finish(folder, gathered, present, gaps.lines(), began), end);
                });
            });
        });
    }

    private Present present() {
        return new Present(users.get(), isUpgraded.getAsBoolean());
    }

    boolean isRunning() {
        return isRunning;
    }

    /// The part that reaches S3.
    S3Backups s3() {
        return s3;
    }

    /// Backs up a single node or the whole cluster to S3, with everything acknowledged so far.
    ///
    /// @param then receives the outcome, on the shard's thread
    void toS3(Engine engine, S3Address place, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        var sender = new S3Backups.Sender() {
            @Override
            public void send(UploadRun.Wish wish, Consumer<UploadRun.Outcome> sent) {
                engine.upload(wish, s3, sent);
            }

            @Override
            public S3Backups.Work<Inventory.Files> files() {
                Present present = present();
                return () ->
                        new Inventory.Files(new LibraryFile(data).content(), present.users(), present.isUpgraded());
            }
        };
        begin(then, end -> s3.make(place, gaps, sender, end));
    }

    private void begin(Consumer<OrderedStore.Outcome> then, Consumer<Consumer<OrderedStore.Outcome>> making) {
        if (isRunning) {
            then.accept(new OrderedStore.Outcome.Failed(
                    "another backup is under way on this node: try again when it is done"));
            return;
        }
        isRunning = true;
        making.accept(outcome -> {
            isRunning = false;
            switch (outcome) {
                case OrderedStore.Outcome.Done _ -> {}
                case OrderedStore.Outcome.NoSpace(String why) -> NodeLog.warn("backup.failed", "why", why);
                case OrderedStore.Outcome.Failed(String why) -> NodeLog.warn("backup.failed", "why", why);
            }
            then.accept(outcome);
        });
    }

    // ---- On the writing thread ----

    private OrderedStore.Outcome open(Path folder, long alarm) throws IOException, UnusableStoreException {
        Path parent = folder.getParent();
        boolean isOnOwnDisk = parent != null
                && Files.exists(parent)
                && Files.getFileStore(parent).equals(Files.getFileStore(data));
        unfinished = BackupWriter.begin(folder, isOnOwnDisk ? alarm : 0);
        return DONE;
    }

    private Backup.Extras extras(Present present) throws IOException {
        return new Backup.Extras(new LibraryFile(data).content(), present.users(), present.isUpgraded());
    }

    private BackupWriter writer() {
        if (unfinished == null) throw new IllegalStateException("no backup is being written");
        return unfinished;
    }

    private OrderedStore.Outcome finish(
            Path folder, OrderedStore.Outcome gathered, Present present, List<String> leftOut, long began)
            throws IOException, UnusableStoreException {
        try (BackupWriter whole = writer()) {
            return switch (gathered) {
                case OrderedStore.Outcome.Done _ -> made(folder, whole.finish(extras(present), leftOut), began);
                case OrderedStore.Outcome.NoSpace full -> full;
                case OrderedStore.Outcome.Failed(String why) ->
                    new OrderedStore.Outcome.Failed("no backup was made in " + folder + ": " + why);
            };
        } finally {
            unfinished = null;
        }
    }

    static OrderedStore.Outcome made(Path folder, BackupManifest made, long began) {
        for (String gap : made.leftOut()) NodeLog.warn("backup.left-out", "folder", folder, "what", gap);
        NodeLog.info(
                "backup.made",
                "folder",
                folder,
                "lsn",
                made.applied().lsn(),
                "keys",
                keyCount(folder, made),
                "bytes",
                made.bytes(),
                "millis",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
        return DONE;
    }

    /// The count is only for the log: the backup is complete without it.
    private static String keyCount(Path folder, BackupManifest made) {
        try {
            return Long.toString(Backup.keyCount(folder, made));
        } catch (UnusableStoreException failure) {
            NodeLog.warn("backup.not-counted", "folder", folder, "why", String.valueOf(failure.getMessage()));
            return "unknown";
        }
    }

    private void write(Work work, Consumer<OrderedStore.Outcome> then) {
        writing.run(() -> outcomeOf(work), then);
    }

    private static OrderedStore.Outcome outcomeOf(Work work) {
        try {
            return work.run();
        } catch (IOException | UnusableStoreException failure) {
            return new OrderedStore.Outcome.Failed(String.valueOf(failure.getMessage()));
        }
    }

    /// Removes an unfinished backup, once the shard's thread has ended. Blocks.
    @Override
    public void close() {
        s3.close();
        writing.stop();
        try {
            // The limit is longer than writing a piece takes. A backup left here looks like after a crash.
            if (!writing.awaitEnd(CLOSE_SECONDS_MAX) || unfinished == null) return;
            unfinished.close();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException failure) {
            NodeLog.warn("backup.not-removed", "why", failure);
        }
    }
}
