package io.quorate.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;

/// The file `ORIGIN` in a restored data folder: the random number by which a single node knows its session tokens.
///
/// A restored log gives the offsets behind the backup to other writes, so it must not honour the old tokens.
public final class OriginFile {
    static final String NAME = "ORIGIN";

    private OriginFile() {}

    /// Stores a new number. The caller syncs the folder.
    static void draw(Path folder) throws IOException {
        long number = new SecureRandom().nextLong();
        SyncedFiles.write(
                folder.resolve(NAME),
                ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /// The number; 0 in a folder that was never restored. An unreadable file gives a new number, which is always
    /// safe: it only turns tokens into errors.
    public static long read(Path folder) {
        try {
            Path file = folder.resolve(NAME);
            return Files.size(file) == Long.BYTES
                    ? ByteBuffer.wrap(Files.readAllBytes(file)).getLong()
                    : new SecureRandom().nextLong();
        } catch (NoSuchFileException _) {
            return 0;
        } catch (IOException _) {
            return new SecureRandom().nextLong();
        }
    }
}
