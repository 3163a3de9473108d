package io.quorate.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The folder of a backup that is being made: the target's name with `.incomplete` appended, locked by one process.
/// Closing deletes it unless the backup is complete.
final class UnfinishedBackup implements AutoCloseable {
    static final String INCOMPLETE = ".incomplete";

    private final Path parent;
    private final Path target;
    private final Path folder;
    private final FolderLock lock;

    private UnfinishedBackup(Path parent, Path target, Path folder, FolderLock lock) {
        this.parent = parent;
        this.target = target;
        this.folder = folder;
        this.lock = lock;
    }

    /// Creates the folder, or clears one that a crash left behind.
    ///
    /// @param target the backup's folder, which must not exist; its parent must
    /// @throws UnusableStoreException if the target exists, its parent does not, or another backup to it is running
    static UnfinishedBackup begin(Path target) throws IOException, UnusableStoreException {
        Path absolute = target.toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            throw new UnusableStoreException("there is no folder " + parent + " to make it in");
        }
        if (Files.exists(absolute)) throw new UnusableStoreException("it exists; give a new folder");
        Path folder = parent.resolve(absolute.getFileName() + INCOMPLETE);
        Files.createDirectories(folder);
        PrivateFolder.close(folder);
        var lock = FolderLock.take(folder, holder -> holder + " is making one there now; wait, or give a new folder");
        var unfinished = new UnfinishedBackup(parent, absolute, folder, lock);
        try {
            unfinished.clear();
            return unfinished;
        } catch (IOException failure) {
            unfinished.close();
            throw failure;
        }
    }

    private void clear() throws IOException {
        try (var entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                if (!entry.endsWith(FolderLock.NAME)) BackupFiles.delete(entry);
            }
        }
    }

    /// Folder for the backup's rows; must be filled before [#complete].
    Path rows() {
        return folder.resolve(Backup.ROWS);
    }

    /// Folder for temporary files; must be deleted before [#complete].
    Path scratch() {
        return folder.resolve("scratch");
    }

    /// Verifies the rows, writes the manifest, and renames the folder to the target once everything is durable.
    BackupManifest complete(Backup.Extras extras, List<String> leftOut) throws IOException, UnusableStoreException {
        // Better to find a damaged backup now than when it is needed.
        var applied = RocksDatabase.verifyAlone(rows());
        List<BackupManifest.File> files = new ArrayList<>();
        for (Path file : BackupFiles.list(rows())) files.add(BackupFiles.check(file));
        SyncedFiles.syncFolder(rows());
        var manifest = new BackupManifest(
                applied,
                Instant.now(),
                files,
                write(DataFolder.FUNCTIONS, extras.functions()),
                write(DataFolder.ACCOUNTS, extras.users()),
                leftOut,
                extras.isUpgraded());
        BackupFiles.write(folder.resolve(BackupManifest.NAME), manifest.encode());
        PrivateFolder.closeAll(folder);
        SyncedFiles.syncFolder(folder);
        Files.move(folder, target, StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(target.resolve(FolderLock.NAME));
        SyncedFiles.syncFolder(target);
        SyncedFiles.syncFolder(parent);
        return manifest;
    }

    private Optional<BackupManifest.File> write(String name, byte[] content) throws IOException {
        if (content.length == 0) return Optional.empty();
        Path file = folder.resolve(name);
        BackupFiles.write(file, content);
        return Optional.of(BackupFiles.check(file));
    }

    /// Deletes the folder, unless it was renamed to the target, and releases the lock.
    @Override
    public void close() throws IOException {
        try {
            BackupFiles.delete(folder);
        } finally {
            lock.close();
        }
    }
}
