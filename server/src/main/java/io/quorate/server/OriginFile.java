package io.quorate.server;

import io.quorate.server.log.NodeLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;

/// The file `ORIGIN` in a single node's data folder: the random number by which the node knows its session tokens.
///
/// No backup has the file. A restored log gives the offsets behind the backup to other writes, so it must not honour
/// the old tokens. A new number is always safe: it only turns tokens into errors.
final class OriginFile {
    private OriginFile() {}

    /// Reads the number, or draws and stores a new one. Blocks on the disk, and works on a full one.
    static long readOrDraw(Path folder) {
        Path file = folder.resolve("ORIGIN");
        long drawn = new SecureRandom().nextLong();
        try {
            if (Files.exists(file) && Files.size(file) == Long.BYTES) {
                return ByteBuffer.wrap(Files.readAllBytes(file)).getLong();
            }
            Files.write(file, ByteBuffer.allocate(Long.BYTES).putLong(drawn).array());
            try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            try (var channel = FileChannel.open(folder)) {
                channel.force(true);
            }
        } catch (IOException failure) {
            NodeLog.warn("sessions.unsaved", "why", failure, "effect", "session tokens end with this process");
        }
        return drawn;
    }
}
