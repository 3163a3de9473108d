package io.quorate.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Finds a folder into which native libraries can be unpacked and from which they can be loaded.
///
/// Hardened machines and containers mount `/tmp` with `noexec`, which prevents loading. The data folder is then the
/// only other place that a node can write to.
public final class NativeFolder {
    /// Prefix of the names of unpacked files. A crash may leave such a file in a data folder.
    public static final String PREFIX = "native-";

    private NativeFolder() {}

    /// The folder of temporary files if libraries can be loaded from it, else the data folder.
    ///
    /// @param data created if it is needed and missing
    /// @throws UnusableStoreException if libraries can be loaded from neither
    public static Path find(Path data) throws UnusableStoreException {
        return find(Path.of(System.getProperty("java.io.tmpdir")), data);
    }

    static Path find(Path temporary, Path data) throws UnusableStoreException {
        for (Path folder : List.of(temporary, data)) if (canLoadFrom(folder)) return folder;
        throw new UnusableStoreException(
                "native libraries can be loaded neither from " + temporary + " nor from " + data
                        + ": both are full, read-only or mounted with noexec; name another folder with"
                        + " QUORATE_JAVA_OPTS=-Djava.io.tmpdir=FOLDER");
    }

    /// Tries it with an empty file: with `noexec` no file counts as executable, whatever its permissions.
    private static boolean canLoadFrom(Path folder) {
        try {
            Files.createDirectories(folder);
            Path probe = Files.createTempFile(folder, PREFIX, "");
            try {
                return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException _) {
            return false;
        }
    }
}
