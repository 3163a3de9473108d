package io.quorate.server.process;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A temporary folder, and the processes that work in it. Closing it kills the processes and deletes the
/// folder. So does the end of this process, unless that is by `kill -9`.
public final class WorkFolder implements Closeable {
    private final Path path;
    private final List<ChildProcess> children = new ArrayList<>();
    private final Thread hook = new Thread(this::removeAtExit, "work-folder");

    /// @param prefix the beginning of the folder's name
    public WorkFolder(Path parent, String prefix) throws IOException {
        path = Files.createTempDirectory(parent, prefix);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    public Path path() {
        return path;
    }

    /// Starts a process whose output goes to the file `log` in this folder. See [ChildProcess#start].
    public synchronized ChildProcess start(String name, ProcessBuilder command) throws IOException {
        children.add(ChildProcess.start(name, command, path.resolve("log")));
        return children.getLast();
    }

    @Override
    public void close() throws IOException {
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // This process is ending.
        }
    }

    private void removeAtExit() {
        try {
            remove();
        } catch (IOException | UncheckedIOException failure) {
            System.err.println("quorate: " + path + " was not removed: " + failure.getMessage());
        }
    }

    private synchronized void remove() throws IOException {
        children.forEach(ChildProcess::killWithDescendants);
        if (Files.exists(path)) delete(path);
    }

    /// Deletes any folder with all that is in it. Follows no link.
    public static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(file);
        }
    }
}
