package io.quorate.cli.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs short commands of the operating system, most of which need root.
public final class SystemCommand {
    private static final long SECONDS_MAX = 60;

    private SystemCommand() {}

    /// Runs a command.
    ///
    /// @return its output
    /// @throws IOException with the command's output, if it fails
    public static String run(List<String> command) throws IOException {
        return run(command, "");
    }

    /// Runs a command with input.
    ///
    /// @param input its standard input
    /// @throws IOException with the command's output, if it fails
    static String run(List<String> command, String input) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException(String.join(" ", command) + ": did not end within " + SECONDS_MAX + " s");
            }
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.exitValue() != 0) throw new IOException(String.join(" ", command) + ": " + said);
            return said;
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupt);
        }
    }

    /// Runs the first command of an operation that needs root.
    ///
    /// @throws NotPrivilegedException if that is not allowed here
    static void runPrivileged(List<String> command) throws IOException {
        if (!"root".equals(System.getProperty("user.name")))
            throw new NotPrivilegedException(String.join(" ", command) + ": needs root");
        try {
            run(command);
        } catch (IOException refused) {
            throw new NotPrivilegedException("root is not allowed to do this here: " + refused.getMessage());
        }
    }
}
