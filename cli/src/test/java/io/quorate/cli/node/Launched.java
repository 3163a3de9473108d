package io.quorate.cli.node;

import io.quorate.cli.Main;
import io.quorate.server.process.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A `quorate` command that a test has started as a [ChildProcess], and its output.
public final class Launched implements AutoCloseable {
    /// Long enough for a machine that builds and tests at the same time; a node that takes longer hangs.
    private static final Duration END_WITHIN = Duration.ofMinutes(3);

    private static final int LOG_LINES = 40;
    private static final Pattern READY = Pattern.compile("node\\.ready\\b.*\\bport=(\\d+)");

    private final Path log = Files.createTempFile("quorate", ".out");
    private final Path errors = Files.createTempFile("quorate", ".err");
    private final ChildProcess process;

    private Launched(List<String> arguments) throws IOException {
        log.toFile().deleteOnExit();
        errors.toFile().deleteOnExit();
        var command = new ProcessBuilder(arguments).redirectError(errors.toFile());
        process = ChildProcess.start("the node", command, log).killedAtExit();
    }

    /// Starts a node, without waiting for it.
    ///
    /// @param flags JVM flags
    /// @param options options of `quorate start`, in addition to those for folder and ports
    static Launched launch(Path data, List<String> flags, String... options) throws IOException {
        var words = new ArrayList<>(List.of("start", "--port", "0", "--admin-port", "-1", "--data", data.toString()));
        words.addAll(List.of(options));
        return run(flags, words.toArray(String[]::new));
    }

    /// Starts any `quorate` command.
    public static Launched run(List<String> flags, String... words) throws IOException {
        return run(Main.class, flags, words);
    }

    /// Starts a `quorate` command of any release.
    public static Launched runOf(String classPath, String... words) throws IOException {
        return run(classPath, Main.class, List.of(), words);
    }

    /// Starts another program with the flags of a node.
    static Launched run(Class<?> main, List<String> flags, String... words) throws IOException {
        List<String> all = new ArrayList<>(ClassArchive.flags());
        all.addAll(flags);
        return run(System.getProperty("java.class.path"), main, all, words);
    }

    private static Launched run(String classPath, Class<?> main, List<String> flags, String... words)
            throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", // runs only for seconds
                "-Xmx256m"));
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(List.of(words));
        return new Launched(command);
    }

    /// Starts a node and waits until it serves.
    public static Launched start(Path data, List<String> flags, String... options) throws IOException {
        Launched node = launch(data, flags, options);
        try {
            node.port();
            return node;
        } catch (IOException | RuntimeException failure) {
            node.close();
            throw failure;
        }
    }

    /// The node's port for clients; waits until the node serves.
    public int port() throws IOException {
        Matcher ready = READY.matcher(awaitLine(line -> READY.matcher(line).find()));
        if (!ready.find()) throw new IllegalStateException("the line that was found has no port");
        return Integer.parseInt(ready.group(1));
    }

    /// Waits for a line of the output, which may have been printed already.
    public String awaitLine(Predicate<String> wanted) throws IOException {
        try {
            process.awaitReady(() -> lines(log).stream().anyMatch(wanted));
        } catch (IOException failure) {
            throw new IOException("the node did not print the line; it said:\n" + output(), failure);
        }
        return lines(log).stream().filter(wanted).findFirst().orElseThrow();
    }

    /// Sends `kill -9`, and waits until the process has ended.
    public void kill() {
        process.kill();
    }

    public long pid() {
        return process.pid();
    }

    /// Sends SIGTERM, without waiting.
    public void terminate() {
        process.terminate();
    }

    /// Waits until the process has ended by itself.
    ///
    /// @return its exit status
    public int awaitEnd() {
        if (!process.awaitEnd(END_WITHIN))
            throw new IllegalStateException("the node did not end; it said:\n" + output());
        return process.exitStatus();
    }

    /// The last lines of its standard output and standard error.
    public String output() {
        return String.join("\n", lastLines(log)) + "\n" + String.join("\n", errors());
    }

    /// The last lines of its standard error.
    List<String> errors() {
        return lastLines(errors);
    }

    /// Kills the process if it still runs.
    @Override
    public void close() {
        kill();
    }

    private List<String> lastLines(Path file) {
        List<String> all = lines(file);
        return all.subList(Math.max(0, all.size() - LOG_LINES), all.size());
    }

    /// The lines of a file, without one that the process is still writing.
    private List<String> lines(Path file) {
        boolean isWhole = !process.isAlive();
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return (isWhole ? text : text.substring(0, text.lastIndexOf('\n') + 1))
                    .lines()
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
