package io.quorate.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/// Writes small files so that they survive a loss of power. All calls block on the disk.
public final class SyncedFiles {
    private SyncedFiles() {}

    /// Replaces a file. A crash leaves its old or its new content.
    ///
    /// @param draft a file in the same folder, which is overwritten and then renamed
    /// @param attributes those of the draft, if it does not exist yet
    public static void replace(Path file, Path draft, byte[] content, FileAttribute<?>... attributes)
            throws IOException {
        write(draft, content, attributes);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        syncFolder(file.toAbsolutePath().resolveSibling(""));
    }

    /// Creates or overwrites a file and syncs it, but not its name.
    public static void write(Path file, byte[] content, FileAttribute<?>... attributes) throws IOException {
        try (var channel = FileChannel.open(file, Set.of(CREATE, WRITE, TRUNCATE_EXISTING), attributes)) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) channel.write(rest);
            channel.force(true);
        }
    }

    /// Makes the names in a folder durable.
    public static void syncFolder(Path folder) throws IOException {
        try (var channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
