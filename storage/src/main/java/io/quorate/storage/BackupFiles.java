package io.quorate.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Operations on the files of a backup: compute checksums, copy, sync, delete.
final class BackupFiles {
    private static final int CHUNK_BYTES = 1 << 20;

    private BackupFiles() {}

    /// The regular files of a folder, sorted by name.
    static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return new ArrayList<>(files.filter(Files::isRegularFile).sorted().toList());
        }
    }

    /// Reads a file, computes its checksum and syncs it.
    static BackupManifest.File check(Path file) throws IOException {
        return pass(file, null);
    }

    /// Copies a file and syncs the copy, but not its name.
    static BackupManifest.File copy(Path from, Path to) throws IOException {
        try (FileChannel out = FileChannel.open(to, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            BackupManifest.File file = pass(from, out);
            out.force(true);
            return file;
        }
    }

    private static BackupManifest.File pass(Path from, @Nullable FileChannel to) throws IOException {
        var crc = new CRC32C();
        long bytes = 0;
        ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);
        try (FileChannel in = FileChannel.open(from, StandardOpenOption.READ)) {
            while (in.read(chunk.clear()) >= 0) {
                chunk.flip();
                bytes += chunk.remaining();
                crc.update(chunk.duplicate());
                while (to != null && chunk.hasRemaining()) to.write(chunk);
            }
            if (to == null) in.force(true);
        }
        return new BackupManifest.File(String.valueOf(from.getFileName()), bytes, (int) crc.getValue());
    }

    /// Writes a small file and syncs it, but not its name.
    static void write(Path file, byte[] bytes) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) out.write(rest);
            out.force(true);
        }
    }

    /// Deletes a folder and its content, if it exists.
    static void delete(Path folder) throws IOException {
        if (Files.notExists(folder)) return;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }
}
