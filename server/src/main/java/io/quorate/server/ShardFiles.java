package io.quorate.server;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Disk;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.config.MemoryPlan;
import io.quorate.server.config.OpenFiles;
import io.quorate.server.config.Processors;
import io.quorate.server.log.NodeLog;
import io.quorate.storage.DataFolder;
import io.quorate.storage.DiskReserve;
import io.quorate.storage.DiskWitness;
import io.quorate.storage.FileDisk;
import io.quorate.storage.RocksConfig;
import io.quorate.storage.RocksStore;
import io.quorate.storage.SharedRocks;
import io.quorate.storage.UnusableStoreException;
import io.quorate.storage.VolatileCacheDisk;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.Executor;

/// A shard's opened data: its store, and its commit log with the records that the store does not have yet.
final class ShardFiles {
    /// Only for tests: `honest`, or `lying` for a disk on which a sync does nothing.
    private static final String TEST_DISK_CACHE = "quorate.test.disk-cache";

    private final RocksStore store;
    private final MeasuredDisk disk;
    private final Recovered recovered;
    private final CommitLogConfig logConfig;

    /// The thread on which the store and the disk answer.
    private volatile Executor thread;

    /// Opens the files of a shard. Blocks on the disk.
    ///
    /// @param opened receives what has to be closed
    ShardFiles(
            DataFolder folder,
            int shard,
            Configuration configuration,
            SharedRocks shared,
            Executor first,
            Deque<AutoCloseable> opened)
            throws UnusableStoreException, DamagedLogException {
        thread = first;
        Executor answers = task -> thread.execute(task);
        store = RocksStore.open(folder.rows(shard), rocksConfig(configuration, shared.storeCount()), shared, answers);
        opened.push(store);
        store.readFromPageCache(System::nanoTime, new DiskWitness(Path.of("/proc/thread-self/io")));
        store.boundIndexes(MemoryPlan.ofThisProcess().indexBytes() / shared.storeCount());
        store.startCompactions();
        store.paceCompactions(Processors::load);
        disk = new MeasuredDisk(
                inline -> {
                    FileDisk files = FileDisk.open(folder.log(shard), answers, inline);
                    opened.push(files);
                    return withTestCache(files, answers);
                },
                System::nanoTime);
        boolean isAlone = folder.standing().read().flatMap(Standing::cluster).isEmpty() || Adoption.isDue(store);
        long needless = isAlone ? store.applied(Shard.ONLY_PARTITION).lsn() : Recycling.notedLsn(store);
        recovered = Recovery.run(disk, needless, Rules.ALL);
        var usual = CommitLogConfig.DEFAULT;
        logConfig = new CommitLogConfig(
                configuration.count(Keys.COMMITLOG_SEGMENT_BYTES), usual.batchBytesMax(), usual.spareCountMax());
    }

    /// Adds the disk cache that tests ask for: it is lost when the process is killed, as in a loss of power.
    private static Disk withTestCache(FileDisk files, Executor shard) {
        String syncs = System.getProperty(TEST_DISK_CACHE);
        if (syncs == null) return files;
        NodeLog.warn("disk.test-cache", "syncs", syncs);
        return new VolatileCacheDisk(
                files, shard, VolatileCacheDisk.Syncs.valueOf(syncs.toUpperCase(Locale.ROOT)), System.nanoTime());
    }

    private static RocksConfig rocksConfig(Configuration configuration, int shardCount) {
        var usual = RocksConfig.DEFAULT;
        return new RocksConfig(
                configuration.get(Keys.STORE_BLOCK_CACHE_BYTES),
                Math.min(
                        MemoryPlan.ofThisProcess().share(configuration, Keys.STORE_WRITE_BUFFER_BYTES, shardCount),
                        DiskReserve.flushBytesMax(Path.of(configuration.get(Keys.DATA)), shardCount)),
                usual.writeBufferCount(),
                configuration.count(Keys.STORE_READERS),
                usual.waitingReadsMax(),
                usual.backgroundJobCount(),
                Math.max(RocksConfig.OPEN_FILES_MIN, OpenFiles.ofThisProcess().storeMax() / shardCount));
    }

    /// Has store and disk answer on another thread than the first shard's. Called while nothing is under way.
    void answerOn(Executor shard) {
        thread = shard;
    }

    RocksStore store() {
        return store;
    }

    MeasuredDisk disk() {
        return disk;
    }

    Recovered recovered() {
        return recovered;
    }

    /// The commit log, opened at its recovered end.
    CommitLog log(CommitLog.Listener listener) {
        return new CommitLog(disk, logConfig, recovered, Rules.ALL, listener);
    }
}
