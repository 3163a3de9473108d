package io.quorate.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/// A small text file in a data folder. A crash leaves its old or its new content. All calls block on the disk.
public record NoteFile(Path folder, String name) {
    /// The content; empty if there is no such file.
    public Optional<String> read() throws IOException {
        try {
            return Optional.of(new String(Files.readAllBytes(folder.resolve(name)), StandardCharsets.UTF_8));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /// Replaces the file. Returns once the new content is durable.
    public void write(String text) throws IOException {
        SyncedFiles.replace(folder.resolve(name), folder.resolve(name + ".new"), text.getBytes(StandardCharsets.UTF_8));
    }

    /// Deletes the file for good, if it exists.
    public void delete() throws IOException {
        if (Files.deleteIfExists(folder.resolve(name))) SyncedFiles.syncFolder(folder);
    }
}
