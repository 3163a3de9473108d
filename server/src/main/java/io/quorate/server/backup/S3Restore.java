package io.quorate.server.backup;

import io.quorate.core.backup.Inventory;
import io.quorate.core.backup.Restoration;
import io.quorate.core.control.bootstrap.Arrival;
import io.quorate.core.control.bootstrap.Seed;
import io.quorate.core.identity.NodeId;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.config.S3Address;
import io.quorate.server.log.NodeLog;
import io.quorate.storage.Backup;
import io.quorate.storage.Restore;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/// Brings a backup in S3 into a data folder: all of it, or the share of a cluster's founder. All methods block.
public final class S3Restore {
    private S3Restore() {}

    /// A restored backup.
    ///
    /// @param keyCount without the keys of tables without leaders
    public record Restored(Inventory inventory, long keyCount) {}

    /// Creates the folder of a single node.
    ///
    /// @throws UnusableStoreException if the backup or the folder cannot be used; the folder is then empty
    public static Restored toSingleNode(S3Address place, Path target) throws UnusableStoreException {
        try (var bucket = new Bucket()) {
            var stored = new StoredBackup(bucket, place);
            Inventory inventory = stored.inventory();
            Inventory.Files files = inventory.files();
            var extras = new Backup.Extras(files.functions(), files.users(), files.isUpgraded());
            OrderedStore.Applied mark = Restore.run(
                    target, extras, rows -> new Restoration<>(inventory, stored::rows, rows).toSingleNode());
            return new Restored(inventory, mark.keyCount());
        } catch (IOException | UnusableStoreException failure) {
            throw new UnusableStoreException(
                    "nothing was restored from " + place + " into " + target + ": " + failure.getMessage(), failure);
        }
    }

    /// See [Arrival.BackupReader].
    public static Arrival.Backup describe(String source) {
        try (var bucket = new Bucket()) {
            Inventory inventory = new StoredBackup(bucket, S3Address.parse(source)).inventory();
            for (String gap : inventory.leftOut()) NodeLog.warn("backup.left-out", "folder", source, "what", gap);
            return new Arrival.Backup(
                    inventory.id(),
                    inventory
                            .cluster()
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "it is the backup of a single node: run `quorate restore " + source
                                            + " FOLDER` for one node, and start all without --restore")));
        } catch (IOException failure) {
            throw new IllegalArgumentException(failure.getMessage(), failure);
        }
    }

    /// The folder of a founder.
    public interface Founder extends Restoration.Target<IOException> {
        /// The marks of the store at the node's start.
        SortedMap<Integer, OrderedStore.Applied> marks();

        /// Keeps the functions of a cluster that did not have them in its metadata.
        void keepFunctions(byte[] content) throws IOException;

        /// Receives the backup's file of users. The users themselves are in the metadata.
        void noteUsers(byte[] content);

        void progress(int doneCount, int count);
    }

    /// Fetches the partitions of which a founder has replicas: see [Restoration#toFounder].
    public static void toFounder(Seed seed, NodeId self, List<NodeId> voters, Founder folder) throws IOException {
        try (var bucket = new Bucket()) {
            var stored = new StoredBackup(bucket, S3Address.parse(seed.source()));
            Inventory inventory = stored.inventory();
            if (inventory.id() != seed.backupId()) throw new IOException("another backup has taken its place");
            byte[] functions = inventory.files().functions();
            if (functions.length > 0 && !seed.metadata().libraries().isUsed()) folder.keepFunctions(functions);
            folder.noteUsers(inventory.files().users());
            new Restoration<>(inventory, stored::rows, folder)
                    .toFounder(seed, self, voters, folder.marks(), folder::progress);
        } catch (MalformedException damaged) {
            throw new IOException("the backup is damaged: " + damaged.getMessage(), damaged);
        }
    }
}
