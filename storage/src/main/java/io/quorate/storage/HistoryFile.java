package io.quorate.storage;

import io.quorate.core.control.bootstrap.FolderRecord;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import io.quorate.core.wire.MalformedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The file with a node's [FolderRecord], which can tell that it is a copy.
///
/// ```
/// | CRC32C u32 of the rest | is a time u8 | identity u64 | record |
/// ```
///
/// The identity is the file's time of birth, which no copy keeps, and which `chown`, a rename and a new mount leave
/// alone. A file system without such times has its inode number instead. Each version is a new file, so an older one
/// that is copied over it has the wrong identity too. All calls block on the disk.
public final class HistoryFile {
    public static final String NAME = "HISTORY";

    private static final int BYTES_AT_FIRST = 1024;

    /// Java gives the time of the last change where there is no time of birth. A file with this one shows that.
    private static final FileTime LONG_AGO = FileTime.from(1_000_000_000, TimeUnit.SECONDS);

    /// @param isCopy whether the record was written to another file
    public record Found(FolderRecord record, boolean isCopy) {}

    private final Path folder;

    HistoryFile(Path folder) {
        this.folder = folder;
    }

    /// The record; empty if there is none, or if it is damaged.
    public Optional<Found> read() throws IOException {
        Path file = folder.resolve(NAME);
        try {
            byte[] bytes = Files.readAllBytes(file);
            var source = new ByteSource(bytes);
            if (source.getInt() != checksum(bytes)) return Optional.empty();
            long identity = source.getByte() == 1 ? birth(file) : inode(file);
            boolean isCopy = source.getLong() != identity;
            return Optional.of(new Found(FolderRecord.decode(source), isCopy));
        } catch (NoSuchFileException | MalformedException _) {
            return Optional.empty();
        }
    }

    /// Replaces the file. Returns once the new version is durable.
    public void write(FolderRecord record) throws IOException {
        Path file = folder.resolve(NAME + ".new");
        Files.deleteIfExists(file);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            Files.setLastModifiedTime(file, LONG_AGO);
            long birth = birth(file);
            boolean hasBirth = birth > LONG_AGO.to(TimeUnit.NANOSECONDS);
            var sink = new ByteSink(BYTES_AT_FIRST);
            sink.putInt(0);
            sink.putByte(hasBirth ? 1 : 0);
            sink.putLong(hasBirth ? birth : inode(file));
            record.encode(sink);
            sink.setInt(0, checksum(sink.toByteArray()));
            ByteBuffer all = ByteBuffer.wrap(sink.toByteArray());
            while (all.hasRemaining()) channel.write(all);
            channel.force(true);
        }
        Files.move(file, folder.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
        SyncedFiles.syncFolder(folder);
    }

    private static long birth(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class)
                .creationTime()
                .to(TimeUnit.NANOSECONDS);
    }

    private static long inode(Path file) throws IOException {
        return (Long) Files.getAttribute(file, "unix:ino");
    }

    private static int checksum(byte[] file) {
        return Digests.crc32c(file, Integer.BYTES, file.length - Integer.BYTES);
    }
}
