package io.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option `--folder` of the benchmarks.
final class FolderOption {
    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Folder for the data, which decides which disk is measured (default: a temporary folder).")
    private @Nullable Path given;

    /// The folder, which is created if it is missing.
    ///
    /// @throws IOException if it is a file, or cannot be created
    Path create() throws IOException {
        if (given != null && Files.isRegularFile(given))
            throw new IOException("--folder: " + given + " (must be a folder, not a file)");
        return given == null
                ? Path.of(System.getProperty("java.io.tmpdir"))
                : Files.createDirectories(given.toAbsolutePath());
    }
}
