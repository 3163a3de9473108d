package io.quorate.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Stream;

/// Keeps other users of the machine out of a folder with data.
///
/// A file or folder that everybody has some right on becomes its owner's alone. Any other keeps its permissions: an
/// operator who shuts others out, as by the umask 027, may have let a group in on purpose.
public final class PrivateFolder {
    private static final Set<PosixFilePermission> OF_OWNER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OF_OTHERS = PosixFilePermissions.fromString("------rwx");

    private PrivateFolder() {}

    /// Closes a folder and its content to others. Nothing is done if the folder itself is closed.
    ///
    /// @return false if others can still enter it, as when it belongs to another user
    public static boolean close(Path folder) {
        try {
            if (isOpen(folder)) closeAll(folder.toRealPath());
            return !isOpen(folder);
        } catch (IOException _) {
            return false;
        }
    }

    /// Closes a folder and each file in it to others, as far as this process may.
    static void closeAll(Path folder) {
        try {
            if (isOpen(folder)) {
                Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(folder);
                permissions.retainAll(OF_OWNER);
                Files.setPosixFilePermissions(folder, permissions);
            }
            if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) return;
            try (Stream<Path> entries = Files.list(folder)) {
                entries.filter(entry -> !Files.isSymbolicLink(entry)).toList().forEach(PrivateFolder::closeAll);
            }
        } catch (IOException _) {
            // An entry of another user, such as lost+found. The folder around it is what keeps others out.
        }
    }

    private static boolean isOpen(Path path) throws IOException {
        return !Collections.disjoint(Files.getPosixFilePermissions(path), OF_OTHERS);
    }
}
