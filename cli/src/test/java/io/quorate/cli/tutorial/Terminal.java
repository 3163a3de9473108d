package io.quorate.cli.tutorial;

import static io.quorate.core.Waiting.await;

import io.quorate.cli.Main;
import io.quorate.cli.node.ClassArchive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A folder with `./quorate` in it, and two terminals: the first one for the command that stays in the foreground,
/// the second one for all others.
final class Terminal implements AutoCloseable {
    /// Long enough for a machine that builds and tests at the same time; a command that takes longer hangs.
    private static final Duration WITHIN = Duration.ofMinutes(3);

    private final Path folder;
    private final Path screen;
    private @Nullable Process foreground;

    Terminal(Path folder) throws IOException {
        this.folder = folder;
        screen = folder.resolve("foreground");
        // A separate temporary folder, because other terminals find `dev` by it, and other clusters may run on this
        // machine.
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + folder,
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", // runs only for seconds
                "-Xmx256m"));
        command.addAll(ClassArchive.flags());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        Path quorate = folder.resolve("quorate");
        Files.writeString(quorate, "#!/bin/sh\nexec '" + String.join("' '", command) + "' \"$@\"\n");
        Files.setPosixFilePermissions(quorate, PosixFilePermissions.fromString("rwx------"));
    }

    private ProcessBuilder shell(String command) {
        var shell = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        // redis-cli uses its human-readable format only if it believes that its output is a terminal.
        shell.environment().put("FAKETTY", "1");
        return shell;
    }

    /// Runs a command and waits until it ends.
    List<String> type(String command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "output", "");
        Path errors = Files.createTempFile(folder, "errors", "");
        Process process = shell(command)
                .redirectErrorStream(false)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        if (!process.waitFor(WITHIN)) {
            process.destroyForcibly();
            throw new IOException(command + " does not end; it said: " + Files.readString(output));
        }
        List<String> lines = new ArrayList<>(Files.readAllLines(output));
        if (process.exitValue() != 0) lines.addAll(Files.readAllLines(errors));
        return lines;
    }

    /// Ends the foreground command, as Ctrl-C does, and starts another one there.
    ///
    /// @param last recognizes the last line that the new command prints
    /// @return its output
    List<String> typeInForeground(String command, Predicate<String> last) throws IOException, InterruptedException {
        close();
        Process process =
                shell("exec " + command).redirectOutput(screen.toFile()).start();
        foreground = process;
        List<String> printed = await().until(
                        () -> Files.readAllLines(screen, StandardCharsets.UTF_8),
                        lines -> lines.stream().anyMatch(last) || !process.isAlive());
        if (printed.stream().noneMatch(last)) throw new IOException(command + " is not ready; it said: " + printed);
        return new ArrayList<>(printed);
    }

    @Override
    public void close() throws IOException {
        Process process = foreground;
        foreground = null;
        if (process == null) return;
        process.destroy();
        try {
            if (process.waitFor(WITHIN)) return;
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly(); // its nodes end with it
        throw new IOException("what runs in the foreground does not end; it said: " + Files.readString(screen));
    }
}
