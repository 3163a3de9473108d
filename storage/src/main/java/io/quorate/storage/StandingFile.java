package io.quorate.storage;

import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import io.quorate.core.wire.MalformedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/// The file in a data folder that identifies the node and its cluster. A single node has none.
///
/// ```
/// | CRC32C u32 of the rest | standing |
/// ```
///
/// The file is replaced atomically: a crash leaves either the old or the new version. All calls block on the disk.
public final class StandingFile {
    static final String NAME = "NODE";
    private static final String NEW_NAME = "NODE.new";
    private static final int BYTES_AT_FIRST = 256;

    private final Path folder;

    StandingFile(Path folder) {
        this.folder = folder;
    }

    /// True if a data folder has the file.
    public static boolean isIn(Path folder) {
        return Files.exists(folder.resolve(NAME));
    }

    /// The node's identity and its cluster; empty for a single node.
    ///
    /// @throws UnusableStoreException if the file cannot be read or is damaged
    public Optional<Standing> read() throws UnusableStoreException {
        Path file = folder.resolve(NAME);
        try {
            var source = new ByteSource(Files.readAllBytes(file));
            int checksum = source.getInt();
            byte[] standing = source.getBytes(source.remaining());
            if (checksum != Digests.crc32c(standing)) throw new MalformedException("its checksum is wrong");
            return Optional.of(Standing.decode(new ByteSource(standing)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UnusableStoreException(file + " cannot be read: " + e.getMessage(), e);
        } catch (MalformedException e) {
            throw new UnusableStoreException(
                            file + " is damaged: " + e.getMessage() + ". It identifies the node and its cluster, so"
                                    + " start with an empty folder: the node joins the cluster as a new one",
                            e)
                    .ofDamage();
        }
    }

    /// Replaces the file. Returns once the new version is durable.
    public void write(Standing standing) throws IOException {
        var sink = new ByteSink(BYTES_AT_FIRST);
        sink.putInt(0);
        standing.encode(sink);
        sink.setInt(0, Digests.crc32c(sink.array(), Integer.BYTES, sink.size() - Integer.BYTES));
        SyncedFiles.replace(folder.resolve(NAME), folder.resolve(NEW_NAME), sink.toByteArray());
    }
}
