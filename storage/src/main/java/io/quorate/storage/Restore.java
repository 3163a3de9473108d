package io.quorate.storage;

import io.quorate.core.backup.Restoration;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.MalformedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Creates a data folder from a backup.
///
/// The file FORMAT is written last: a folder that a crash left half restored has none, and no node starts on it.
/// The commit log is empty, so the node continues with the record after the last one in the backup.
public final class Restore {
    private Restore() {}

    /// Restores a backup and verifies the checksum of each file. Blocks. The files get the owner of the target
    /// folder or, if it is new, of its nearest existing parent.
    ///
    /// @param backup the folder of a backup
    /// @param target an empty folder, or one that does not exist yet
    /// @return the manifest of the backup
    /// @throws UnusableStoreException if the backup is damaged or the target cannot be used; the target is then
    ///     empty
    public static BackupManifest run(Path backup, Path target) throws UnusableStoreException {
        try {
            BackupManifest manifest = manifest(backup);
            FolderOwner owner = prepare(target);
            fill(backup, manifest, target);
            PrivateFolder.closeAll(target);
            owner.take();
            return manifest;
        } catch (IOException | UnusableStoreException failure) {
            throw new UnusableStoreException(
                    "nothing was restored from " + backup + " into " + target + ": " + failure.getMessage(), failure);
        }
    }

    /// Writes the rows of a backup that is no folder.
    @FunctionalInterface
    public interface Rows {
        /// @return their mark
        /// @throws MalformedException if the backup is damaged
        OrderedStore.Applied writeTo(Restoration.Target<IOException> store) throws IOException;
    }

    /// As above, for a backup that is no folder.
    ///
    /// @return the mark of the rows
    public static OrderedStore.Applied run(Path target, Backup.Extras extras, Rows rows)
            throws IOException, UnusableStoreException {
        FolderOwner owner = prepare(target);
        OrderedStore.Applied mark;
        try {
            try (var store = new WaitingStore(Files.createDirectory(target.resolve(Backup.ROWS)))) {
                mark = rows.writeTo(store);
            } catch (MalformedException damaged) {
                throw new IOException("the backup is damaged: " + damaged.getMessage(), damaged);
            }
            if (extras.functions().length > 0)
                BackupFiles.write(target.resolve(DataFolder.FUNCTIONS), extras.functions());
            if (extras.users().length > 0) BackupFiles.write(target.resolve(DataFolder.ACCOUNTS), extras.users());
            complete(target, extras.isUpgraded());
        } catch (IOException | UnusableStoreException failure) {
            undo(target, failure);
            throw failure;
        }
        PrivateFolder.closeAll(target);
        owner.take();
        return mark;
    }

    /// Makes sure that the target is an empty, private folder.
    private static FolderOwner prepare(Path target) throws IOException, UnusableStoreException {
        FolderOwner owner = FolderOwner.of(target);
        Files.createDirectories(target);
        requireEmpty(target);
        PrivateFolder.close(target);
        return owner;
    }

    /// Makes a folder with all rows and files that of a node.
    private static void complete(Path target, boolean isUpgraded) throws IOException, UnusableStoreException {
        OriginFile.draw(target);
        SyncedFiles.syncFolder(target);
        DataFolder.take(target, isUpgraded).close();
    }

    private static void undo(Path target, Exception failure) {
        try {
            BackupFiles.delete(target.resolve(Backup.ROWS));
            for (String name : List.of(DataFolder.FUNCTIONS, DataFolder.ACCOUNTS, OriginFile.NAME))
                Files.deleteIfExists(target.resolve(name));
        } catch (IOException second) {
            failure.addSuppressed(second);
        }
    }

    private static BackupManifest manifest(Path backup) throws IOException, UnusableStoreException {
        Path file = backup.resolve(BackupManifest.NAME);
        if (!Files.isRegularFile(file)) {
            throw new UnusableStoreException("the backup is not complete: there is no file " + BackupManifest.NAME);
        }
        try {
            if (Files.size(file) > BackupManifest.BYTES_MAX) {
                throw new UnusableStoreException("it is larger than " + BackupManifest.BYTES_MAX + " bytes");
            }
            return BackupManifest.decode(Files.readAllBytes(file));
        } catch (UnusableStoreException failure) {
            throw new UnusableStoreException(
                    "its file " + BackupManifest.NAME + " cannot be used: " + failure.getMessage(), failure);
        }
    }

    private static void requireEmpty(Path target) throws IOException, UnusableStoreException {
        try (var files = Files.list(target)) {
            List<Path> names = files.map(Path::getFileName)
                    .filter(name -> !name.toString().equals("lost+found")) // the root of a file system
                    .sorted()
                    .toList();
            if (!names.isEmpty()) {
                throw new UnusableStoreException("the folder holds " + names.getFirst() + "; give an empty or new one");
            }
        }
    }

    private static void fill(Path backup, BackupManifest manifest, Path target)
            throws IOException, UnusableStoreException {
        Path rows = target.resolve(Backup.ROWS);
        try {
            copyRows(backup.resolve(Backup.ROWS), manifest, rows);
            requireWhole(rows, manifest);
            SyncedFiles.syncFolder(rows);
            for (BackupManifest.File extra : manifest.extras()) copy(backup, extra, target);
            complete(target, manifest.isUpgraded());
        } catch (IOException | UnusableStoreException failure) {
            undo(target, failure);
            throw failure;
        }
    }

    private static void copyRows(Path from, BackupManifest manifest, Path to)
            throws IOException, UnusableStoreException {
        Files.createDirectory(to);
        for (BackupManifest.File file : manifest.files()) copy(from, file, to);
    }

    /// Copies a file from one folder to another, and compares its checksum.
    private static void copy(Path from, BackupManifest.File file, Path to) throws IOException, UnusableStoreException {
        Path source = from.resolve(file.name());
        if (!Files.isRegularFile(source)) throw new UnusableStoreException("the backup lacks " + source);
        BackupManifest.File copied = BackupFiles.copy(source, to.resolve(file.name()));
        if (!copied.equals(file)) {
            throw new UnusableStoreException("the backup is damaged: " + source + " does not match its checksum");
        }
    }

    /// Checks that the rows can be read by this version: the checksums only prove that the files did not change.
    private static void requireWhole(Path rows, BackupManifest manifest) throws UnusableStoreException {
        OrderedStore.Applied applied = RocksDatabase.verifyAlone(rows);
        if (!applied.equals(manifest.applied())) {
            throw new UnusableStoreException(
                    "the manifest says " + manifest.applied() + ", but the rows say " + applied);
        }
    }
}
