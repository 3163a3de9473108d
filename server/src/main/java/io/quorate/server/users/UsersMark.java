package io.quorate.server.users;

import io.quorate.server.log.NodeLog;
import io.quorate.storage.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The empty file `USERS` in the data folder: the node has seen that its cluster has users.
///
/// After a crash the metadata on disk may be older than that. The mark keeps such a node from going by its own
/// password.
final class UsersMark {
    private final Path folder;
    private final Path file;
    private boolean isSet;

    UsersMark(Path folder) {
        this.folder = folder;
        file = folder.resolve("USERS");
        isSet = !Files.notExists(file);
    }

    boolean isSet() {
        return isSet;
    }

    /// Sets the mark, and waits for the disk: once in the life of a data folder.
    void set() {
        if (isSet) return;
        try {
            SyncedFiles.write(file, new byte[0]);
            SyncedFiles.syncFolder(folder);
            isSet = true;
        } catch (IOException failure) {
            NodeLog.error("users.unmarked", "why", failure, "effect", "after a crash requirepass may count again");
        }
    }
}
