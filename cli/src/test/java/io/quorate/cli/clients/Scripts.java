package io.quorate.cli.clients;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The scripts in `src/test/clients`.
final class Scripts {
    private static final String FOLDER = "clients";

    /// Far longer than any script takes, even with a slow network and a busy machine.
    private static final int MINUTES_MAX = 10;

    private Scripts() {}

    /// Copies the scripts, and installs the packages of the lock file if they are missing.
    static synchronized void install() throws IOException {
        Packages.install(FOLDER);
    }

    /// Starts a script. The caller reads its standard output and standard error.
    ///
    /// @param name file name; its extension decides how it is run
    /// @param variables added to its environment
    static Process start(String name, List<String> arguments, Map<String, String> variables) throws IOException {
        return start(Packages.installed(FOLDER), words(name, arguments), false, variables);
    }

    /// Runs a script and returns its output.
    ///
    /// @throws IOException like [#output(Process)]
    static String output(String name, List<String> arguments) throws IOException {
        return output(start(Packages.installed(FOLDER), words(name, arguments), true));
    }

    private static List<String> words(String name, List<String> arguments) {
        // Debian's own Python has Debian's redis-py; another Python on the path does not.
        List<String> words = new ArrayList<>(List.of(name.endsWith(".py") ? "/usr/bin/python3" : "node", name));
        words.addAll(arguments);
        return words;
    }

    /// The output of a process until its end.
    ///
    /// @throws IOException if the process fails, or does not end in time
    static String output(Process process) throws IOException {
        // Killing the process ends its output.
        CompletableFuture.delayedExecutor(MINUTES_MAX, TimeUnit.MINUTES).execute(process::destroyForcibly);
        try (InputStream said = process.getInputStream()) {
            String output = new String(said.readAllBytes(), StandardCharsets.UTF_8);
            int status = process.waitFor();
            if (status != 0) throw new IOException(process.info().command() + " ended with " + status + ":\n" + output);
            return output;
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupt);
        } finally {
            process.destroyForcibly();
        }
    }

    /// Starts a program in a folder.
    ///
    /// @param isMerged whether its standard error goes to its standard output
    static Process start(Path folder, List<String> words, boolean isMerged) throws IOException {
        return start(folder, words, isMerged, Map.of());
    }

    private static Process start(Path folder, List<String> words, boolean isMerged, Map<String, String> variables)
            throws IOException {
        try {
            var builder = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(isMerged);
            builder.environment().putAll(variables);
            return builder.start();
        } catch (IOException missing) {
            throw new IOException(words.getFirst() + " does not start; .ci/run installs what tests need", missing);
        }
    }
}
