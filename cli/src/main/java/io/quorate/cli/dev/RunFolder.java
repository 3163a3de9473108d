package io.quorate.cli.dev;

import io.quorate.server.process.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.stream.Stream;

/// The temporary folder of a running `dev`, named by its process ID: other terminals find `dev` by it, and it holds
/// the data unless the user sets another folder.
///
/// A `dev` that was killed leaves its folder behind; the next one removes it.
///
/// @param path the folder, which only this user can enter
record RunFolder(Path path) {
    /// A short name, because the path of a socket is limited to about a hundred bytes.
    private static final String CONTROL = "control";

    static RunFolder create() throws IOException {
        Path root = root();
        Files.createDirectories(root);
        // Another user may have created the folder in order to receive the commands.
        if (!Files.getOwner(root).equals(self())) {
            throw new DevException(root + " belongs to " + Files.getOwner(root).getName()
                    + ": set another folder with TMPDIR or java.io.tmpdir");
        }
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        for (RunFolder other : all()) if (!other.isAlive()) other.remove();
        Path path = root.resolve(Long.toString(ProcessHandle.current().pid()));
        return new RunFolder(Files.createDirectory(path));
    }

    /// The folders of all running `dev`s, and of those that were killed.
    static List<RunFolder> all() throws IOException {
        Path root = root();
        if (!Files.isDirectory(root)) return List.of();
        try (Stream<Path> folders = Files.list(root)) {
            return folders.filter(folder -> folder.getFileName().toString().matches("[0-9]{1,18}"))
                    .sorted()
                    .map(RunFolder::new)
                    .toList();
        }
    }

    private static Path root() throws IOException {
        return temporary().resolve("quorate-dev-" + self().getName());
    }

    private static Path temporary() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /// The user of this process: a number if the system has no name for it, as in many containers.
    private static UserPrincipal self() throws IOException {
        Path probe = Files.createTempFile(temporary(), "quorate-dev", "");
        try {
            return Files.getOwner(probe);
        } finally {
            Files.delete(probe);
        }
    }

    boolean isAlive() {
        return ProcessHandle.of(Long.parseLong(path.getFileName().toString())).isPresent();
    }

    Path control() {
        return path.resolve(CONTROL);
    }

    Path data() {
        return path.resolve("data");
    }

    /// Removes the folder with its contents.
    void remove() throws IOException {
        WorkFolder.delete(path);
    }
}
