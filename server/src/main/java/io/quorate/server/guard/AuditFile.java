package io.quorate.server.guard;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// The file of the audit log, and its older files: `<file>.1` is the newest of these.
///
/// The file is opened for each write, so another program may move or delete it. A device is not rotated.
final class AuditFile {
    private final Path path;
    private final long bytesMax;
    private final int olderCount;

    /// Creates the file if it is missing.
    AuditFile(Path given, long bytesMax, int olderCount) throws IOException {
        this.path = Files.isRegularFile(given) ? given.toRealPath() : given;
        this.bytesMax = bytesMax;
        this.olderCount = olderCount;
        try (FileChannel file = open()) {
            if (isRegular() && endsInHalfALine()) file.write(ByteBuffer.wrap(new byte[] {'\n'}));
        }
    }

    /// True after a crash in the middle of a write.
    private boolean endsInHalfALine() throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            var last = ByteBuffer.allocate(1);
            return file.size() > 0 && file.read(last, file.size() - 1) == 1 && last.get(0) != '\n';
        }
    }

    /// Appends whole lines. After a failure the file has none of them.
    void append(byte[] lines) throws IOException {
        if (isRegular() && Files.size(path) + lines.length > bytesMax) rotate();
        try (FileChannel file = open()) {
            long before = isRegular() ? file.size() : -1;
            try {
                for (var rest = ByteBuffer.wrap(lines); rest.hasRemaining(); ) file.write(rest);
            } catch (IOException failure) {
                if (before >= 0) file.truncate(before);
                throw failure;
            }
        }
    }

    private boolean isRegular() {
        return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
    }

    private FileChannel open() throws IOException {
        var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        return FileChannel.open(path, Set.of(CREATE, WRITE, APPEND), ownerOnly);
    }

    private void rotate() throws IOException {
        for (int number = olderCount; number > 0; number--) {
            Path newer = number == 1 ? path : older(number - 1);
            if (Files.exists(newer)) Files.move(newer, older(number), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Path older(int number) {
        return path.resolveSibling(path.getFileName() + "." + number);
    }
}
