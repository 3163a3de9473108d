package io.quorate.storage;

import io.quorate.core.time.HybridTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A consistent copy of the rows, made while the node serves requests.
///
/// ```
/// BACKUP     the manifest, see [BackupManifest]
/// FUNCTIONS  the libraries of functions, as in a data folder; missing if there are none
/// ACCOUNTS   the users; missing if the node has only the open `default`
/// rows/      the rows in RocksDB, in files that are hard links where the file system allows it, else copies
/// ```
/// A backup is made in a folder with a temporary name, verified, and renamed once it is durable: a folder under the
/// backup's name is complete. Linked files share their blocks with the node's files, so a backup that must survive a
/// failure of the disk has to be copied to another one.
public final class Backup {
    /// Name of the folder of rows in a backup.
    static final String ROWS = "rows";

    /// The content of a backup beside its rows.
    ///
    /// @param functions the content of the file [DataFolder#FUNCTIONS]; empty if there are no libraries
    /// @param users the content of the file [DataFolder#ACCOUNTS]; empty if there are no users
    /// @param isUpgraded true if the rows may have forms that the last release cannot read
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Extras(byte[] functions, byte[] users, boolean isUpgraded) {
        public static final Extras NONE = new Extras(new byte[0], new byte[0], false);
    }

    private Backup() {}

    /// Makes a backup of all rows that are applied when it is called. Blocks; for any thread but the shard's.
    ///
    /// @param target the backup's folder, which must not exist; its parent must
    /// @throws UnusableStoreException if the backup fails; the target then does not exist
    public static BackupManifest write(RocksStore store, Path target, Extras extras) throws UnusableStoreException {
        try (var unfinished = UnfinishedBackup.begin(target)) {
            store.checkpoint(unfinished.rows());
            return unfinished.complete(extras, List.of());
        } catch (IOException | UnusableStoreException failure) {
            throw notMade(target, failure);
        }
    }

    /// The number of keys in a backup, with those of tables without leaders, which only its rows can tell. Blocks.
    ///
    /// @throws UnusableStoreException if the rows cannot be read
    public static long keyCount(Path backup, BackupManifest manifest) throws UnusableStoreException {
        long time = HybridTime.inEra(
                HybridTime.era(manifest.applied().time()), manifest.made().toEpochMilli());
        return manifest.applied().keyCount() + RocksDatabase.countLeaderlessKeys(backup.resolve(ROWS), time);
    }

    static UnusableStoreException notMade(Path target, Exception failure) {
        return new UnusableStoreException("no backup was made in " + target + ": " + failure.getMessage(), failure);
    }

    /// True if a folder has a backup that was finished. Its files are not checked.
    public static boolean isComplete(Path folder) {
        return !folder.toString().endsWith(UnfinishedBackup.INCOMPLETE)
                && Files.isRegularFile(folder.resolve(BackupManifest.NAME));
    }
}
