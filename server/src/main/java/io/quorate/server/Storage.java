package io.quorate.server;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Disk;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.control.Addresses.Endpoint;
import io.quorate.core.control.Standing;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.config.OpenFiles;
import io.quorate.server.config.Processors;
import io.quorate.server.log.NodeLog;
import io.quorate.server.users.AccountsFile;
import io.quorate.storage.DataFolder;
import io.quorate.storage.DiskWitness;
import io.quorate.storage.FileDisk;
import io.quorate.storage.PrivateFolder;
import io.quorate.storage.Rejoining;
import io.quorate.storage.RocksConfig;
import io.quorate.storage.RocksStore;
import io.quorate.storage.StandingFile;
import io.quorate.storage.UnusableStoreException;
import io.quorate.storage.VolatileCacheDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// A node's opened data: the store, and the commit log with the records that the store does not have yet.
final class Storage implements AutoCloseable {
    /// Only for tests: `honest`, or `lying` for a disk on which a sync does nothing.
    private static final String TEST_DISK_CACHE = "quorate.test.disk-cache";

    private final Path folder;
    private final DataFolder data;
    /// Resources to close, in the opposite order of opening.
    private final Deque<AutoCloseable> opened;
    private final RocksStore store;
    private final MeasuredDisk disk;
    private final Recovered recovered;
    private final CommitLogConfig logConfig;
    private final StandingFile standing;

    private Storage(
            Path folder,
            DataFolder data,
            Deque<AutoCloseable> opened,
            RocksStore store,
            MeasuredDisk disk,
            Recovered recovered,
            CommitLogConfig logConfig,
            StandingFile standing) {
        this.folder = folder;
        this.data = data;
        this.opened = opened;
        this.store = store;
        this.disk = disk;
        this.recovered = recovered;
        this.logConfig = logConfig;
        this.standing = standing;
    }

    /// Opens the data folder, and creates it if it is missing. A cluster's node sets damaged data aside. Blocks on the
    /// disk.
    ///
    /// @param shard runs tasks on the shard's thread
    /// @throws StartException if the folder cannot be used
    static Storage open(Configuration configuration, Executor shard) throws StartException {
        Path path = Path.of(configuration.get(Keys.DATA)).toAbsolutePath().normalize();
        Deque<AutoCloseable> opened = new ArrayDeque<>();
        @Nullable Rejoining rejoining = null;
        try {
            DataFolder folder = DataFolder.open(path);
            opened.push(folder);
            rejoining = folder.rejoining();
            rejoining
                    .setAside()
                    .ifPresent(aside -> NodeLog.warn(
                            "data.set-aside",
                            "folder",
                            aside,
                            "advice",
                            "delete it once the node has its replicas again"));
            warnOfFileSystem(path);
            if (!PrivateFolder.close(path)) {
                NodeLog.warn("data.open-to-others", "folder", path, "advice", "have its owner run chmod o-rwx on it");
            }
            RocksStore store = RocksStore.open(folder.rows(), rocksConfig(configuration), shard);
            opened.push(store);
            store.readFromPageCache(System::nanoTime, new DiskWitness(Path.of("/proc/thread-self/io")));
            store.startCompactions();
            store.paceCompactions(Processors::load);
            var disk = new MeasuredDisk(
                    inline -> {
                        FileDisk files = FileDisk.open(folder.log(), shard, inline);
                        opened.push(files);
                        return withTestCache(files, shard);
                    },
                    System::nanoTime);
            StandingFile standing = folder.standing();
            boolean isAlone = standing.read().flatMap(Standing::cluster).isEmpty() || Adoption.isDue(store);
            long needless = isAlone ? store.applied(Shard.ONLY_PARTITION).lsn() : Recycling.notedLsn(store);
            Recovered recovered = Recovery.run(disk, needless, Rules.ALL);
            return new Storage(path, folder, opened, store, disk, recovered, logConfig(configuration), standing);
        } catch (UnusableStoreException unusable) {
            boolean isGivenUp =
                    unusable.isDamage() && DamageWatch.giveUp(rejoining, String.valueOf(unusable.getMessage()));
            closeAll(opened);
            if (isGivenUp) return open(configuration, shard);
            throw new StartException(String.valueOf(unusable.getMessage()), unusable);
        } catch (DamagedLogException damaged) {
            boolean isGivenUp =
                    damaged.isCertain() && DamageWatch.giveUp(rejoining, String.valueOf(damaged.getMessage()));
            closeAll(opened);
            if (isGivenUp) return open(configuration, shard);
            throw new StartException("data folder " + path + ": " + damaged.getMessage(), damaged);
        } catch (IOException failure) {
            closeAll(opened);
            throw new StartException(
                    "the damaged data in " + path + " cannot be set aside: " + failure
                            + "; see to the folder's permissions and its disk",
                    failure);
        }
    }

    private static void warnOfFileSystem(Path folder) {
        try {
            String type = Files.getFileStore(folder).type();
            FileSystemAdvice.of(type)
                    .ifPresent(why -> NodeLog.warn("disk.unsupported", "type", type, "folder", folder, "why", why));
        } catch (IOException failure) {
            NodeLog.warn("disk.unknown", "folder", folder, "why", failure);
        }
    }

    /// Adds the disk cache that tests ask for: it is lost when the process is killed, as in a loss of power.
    private static Disk withTestCache(FileDisk files, Executor shard) {
        String syncs = System.getProperty(TEST_DISK_CACHE);
        if (syncs == null) return files;
        NodeLog.warn("disk.test-cache", "syncs", syncs);
        return new VolatileCacheDisk(
                files, shard, VolatileCacheDisk.Syncs.valueOf(syncs.toUpperCase(Locale.ROOT)), System.nanoTime());
    }

    private static RocksConfig rocksConfig(Configuration configuration) {
        var usual = RocksConfig.DEFAULT;
        return new RocksConfig(
                configuration.get(Keys.STORE_BLOCK_CACHE_BYTES),
                configuration.get(Keys.STORE_WRITE_BUFFER_BYTES),
                usual.writeBufferCount(),
                configuration.count(Keys.STORE_READERS),
                usual.waitingReadsMax(),
                usual.backgroundJobCount(),
                OpenFiles.ofThisProcess().storeMax());
    }

    private static CommitLogConfig logConfig(Configuration configuration) {
        var usual = CommitLogConfig.DEFAULT;
        return new CommitLogConfig(
                configuration.count(Keys.COMMITLOG_SEGMENT_BYTES), usual.batchBytesMax(), usual.spareCountMax());
    }

    Path folder() {
        return folder;
    }

    /// Keeps programs that know no streams from opening the folder.
    ///
    /// @return false if that could not be written: it is to be tried again
    boolean changesStreams() {
        try {
            data.changesStreams();
            return true;
        } catch (IOException failure) {
            NodeLog.warn("disk.format", "why", failure);
            return false;
        }
    }

    /// Keeps programs that know no times of arrival from opening the folder.
    ///
    /// @return as [#changesStreams()]
    boolean stampsArrivals() {
        try {
            data.stampsArrivals();
            return true;
        } catch (IOException failure) {
            NodeLog.warn("disk.format", "why", failure);
            return false;
        }
    }

    /// Keeps programs that know no locks and no `ONCE` from opening the folder.
    ///
    /// @return as [#changesStreams()]
    boolean keepsRows() {
        try {
            data.keepsRows();
            return true;
        } catch (IOException failure) {
            NodeLog.warn("disk.format", "why", failure);
            return false;
        }
    }

    /// Keeps programs that know no eras of time from opening the folder.
    ///
    /// @return as [#changesStreams()]
    boolean needsNewestFormat() {
        try {
            data.needsNewestFormat();
            return true;
        } catch (IOException failure) {
            NodeLog.warn("disk.format", "why", failure);
            return false;
        }
    }

    /// True if anything was ever written to the folder.
    boolean hasData() {
        return !store.applied().isEmpty() || recovered.records().hasNext() || hasUsers();
    }

    /// True if the folder has the users of a backup. Waits for the disk.
    boolean hasUsers() {
        return new AccountsFile(folder()).hasUsers();
    }

    Rejoining rejoining() {
        return data.rejoining();
    }

    /// The addresses of the other members when the node last ran.
    Collection<Endpoint> formerPeers() {
        return rejoining().peers().map(peers -> peers.addresses().values()).orElse(List.of());
    }

    RocksStore store() {
        return store;
    }

    /// The file that names the node and its cluster.
    StandingFile standing() {
        return standing;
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

    @Override
    public void close() {
        closeAll(opened);
    }

    private static void closeAll(Deque<AutoCloseable> opened) {
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception failure) { // the rest must be closed nevertheless
                NodeLog.warn("storage.not-closed", "why", failure);
            }
        }
    }
}
