package io.quorate.server;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.store.DividedStore;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.log.NodeLog;
import io.quorate.server.script.LibraryFile;
import io.quorate.server.users.AccountsFile;
import io.quorate.storage.DataFolder;
import io.quorate.storage.HistoryFile;
import io.quorate.storage.PrivateFolder;
import io.quorate.storage.Rejoining;
import io.quorate.storage.SharedRocks;
import io.quorate.storage.StandingFile;
import io.quorate.storage.StoreEstimates;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// A node's opened data folder, with the files of each shard.
final class Storage implements AutoCloseable {
    private final Path folder;
    private final DataFolder data;
    /// Resources to close, in the opposite order of opening.
    private final Deque<AutoCloseable> opened;
    private final List<ShardFiles> shards;

    private Storage(Path folder, DataFolder data, Deque<AutoCloseable> opened, List<ShardFiles> shards) {
        this.folder = folder;
        this.data = data;
        this.opened = opened;
        this.shards = List.copyOf(shards);
    }

    /// Opens the data folder, and creates it if it is missing. A cluster's node sets damaged data aside. Blocks on the
    /// disk.
    ///
    /// @param shardCount least number of shards; a cluster's node adds those of its folder and settings
    /// @param shard runs tasks on the first shard's thread
    /// @throws StartException if the folder cannot be used
    static Storage open(Configuration configuration, int shardCount, Executor shard) throws StartException {
        ShardCounts.checkSetting(configuration);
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
            folder.requireShards();
            folder.requireLog();
            boolean isMember =
                    folder.standing().read().flatMap(Standing::cluster).isPresent();
            // A cluster has its functions in its log. A single node has only this file.
            if (!isMember && new LibraryFile(path).isDamaged()) {
                throw new UnusableStoreException(path.resolve(DataFolder.FUNCTIONS) + " is damaged: take the file from"
                        + " a backup, or delete it and load the functions again");
            }
            int count = Math.max(
                    shardCount, isMember ? Math.max(folder.shardCount(), configuration.count(Keys.SHARDS)) : 1);
            folder.makeShards(count);
            var shared = new SharedRocks(folder.rows(), configuration.get(Keys.STORE_BLOCK_CACHE_BYTES), count);
            opened.push(shared);
            List<ShardFiles> shards = new ArrayList<>();
            while (shards.size() < count)
                shards.add(new ShardFiles(folder, shards.size(), configuration, shared, shard, opened));
            return new Storage(path, folder, opened, shards);
        } catch (UnusableStoreException unusable) {
            boolean isGivenUp =
                    unusable.isDamage() && DamageWatch.giveUp(rejoining, String.valueOf(unusable.getMessage()));
            closeAll(opened);
            if (isGivenUp) return open(configuration, shardCount, shard);
            throw new StartException(String.valueOf(unusable.getMessage()), unusable);
        } catch (DamagedLogException damaged) {
            boolean isGivenUp =
                    damaged.isCertain() && DamageWatch.giveUp(rejoining, String.valueOf(damaged.getMessage()));
            closeAll(opened);
            if (isGivenUp) return open(configuration, shardCount, shard);
            throw new StartException("data folder " + path + ": " + damaged.getMessage(), damaged);
        } catch (IOException failure) {
            closeAll(opened);
            throw new StartException(
                    "the data folder " + path + " cannot be prepared: " + failure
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

    Path folder() {
        return folder;
    }

    /// True if anything was ever written to the folder.
    boolean hasData() {
        return !first().store().applied().isEmpty()
                || first().recovered().records().hasNext()
                || hasUsers();
    }

    /// True if the folder has the users of a backup. Waits for the disk.
    boolean hasUsers() {
        return new AccountsFile(folder()).hasUsers();
    }

    HistoryFile history() {
        return data.history();
    }

    Rejoining rejoining() {
        return data.rejoining();
    }

    /// The addresses of the other members when the node last ran.
    Collection<Endpoint> formerPeers() {
        return rejoining().peers().map(peers -> peers.addresses().values()).orElse(List.of());
    }

    /// The files of each shard.
    List<ShardFiles> shards() {
        return shards;
    }

    /// The files of the first shard: all that a single node has.
    ShardFiles first() {
        return shards.getFirst();
    }

    /// The stores of all shards as one, while they answer on the first shard's thread.
    OrderedStore storesOf(Metadata metadata) {
        return new DividedStore(
                shards.stream().map(ShardFiles::store).toList(), code -> metadata.shardOf(PartitionId.of(code)));
    }

    /// The number of writes to all commit logs so far. Any thread may call.
    long writeCount() {
        return shards.stream().mapToLong(shard -> shard.disk().writeCount()).sum();
    }

    /// The first damage that any store has found. Any thread may call.
    Optional<String> damage() {
        return shards.stream().flatMap(shard -> shard.store().damage().stream()).findFirst();
    }

    /// True if a disk quota has stopped the writes of any store. Any thread may call.
    boolean isOverQuota() {
        return shards.stream().anyMatch(shard -> shard.store().isOverQuota());
    }

    /// The figures of all stores; empty once they are closed. Any thread may call.
    Optional<StoreEstimates> estimates() {
        return shards.stream()
                .flatMap(shard -> shard.store().estimates().stream())
                .reduce(StoreEstimates::plus);
    }

    /// See [DataFolder#needsShards].
    ///
    /// @return why that could not be written; empty if it is
    Optional<String> needsShards(int count) {
        try {
            data.needsShards(count);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of("the data folder cannot be written: " + failure);
        }
    }

    /// True if the last release can open a single node's folder. A new folder has no use for that.
    boolean keepsWayBack() {
        try {
            if (data.isNew()) data.finishUpgrade();
        } catch (IOException failure) {
            NodeLog.warn("upgrade.not-finished", "why", failure);
        }
        return !data.isUpgraded();
    }

    /// See [DataFolder#finishUpgrade()]. Returns as [#needsShards].
    Optional<String> finishUpgrade() {
        try {
            data.finishUpgrade();
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of("the data folder cannot be written: " + failure);
        }
    }

    /// The file that names the node and its cluster.
    StandingFile standing() {
        return data.standing();
    }

    @Override
    public void close() {
        for (ShardFiles shard : shards) shard.store().stop();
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
