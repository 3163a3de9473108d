package io.quorate.cli.cluster;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `quorate start` as a child process, with the same Java as this process, and the same class path unless another
/// version is requested.
///
/// The child ends when its standard input ends, so that it never outlives this process, however this process ends.
public final class NodeProcess {
    /// The main class by name, because this package must not depend on that of `cli`.
    private static final String MAIN = "io.quorate.cli.Main";

    private static final Path LARGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /// Enough lines to show why the process ended.
    private static final int LAST_LINES = 12;

    /// A shell command that pauses a process until the command's input ends. So when this process is killed,
    /// the node resumes and finds that its own input has ended. Ctrl-C reaches all processes of the terminal,
    /// and must not end the command.
    private static final String PAUSE =
            "trap '' INT TERM; kill -STOP \"$0\" && echo paused && read -r _; kill -CONT \"$0\"";

    /// Least memory of a node, MiB: its heap, and what the JVM and RocksDB need beside it.
    private static final long MEMORY_MIB_MIN = 1_024;

    private final Process process;
    private final Path log;
    private @Nullable Process pause;
    private volatile boolean isToEnd;

    private NodeProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /// Starts a node.
    ///
    /// @param options options of `quorate start`
    /// @param log file to which the node's output is appended
    /// @param nodeCount number of nodes that share the machine's memory
    /// @param ended called when the node has ended by itself
    public static NodeProcess start(List<String> options, Path log, int nodeCount, Consumer<NodeProcess> ended)
            throws IOException {
        List<String> flags = memory(nodeCount)
                .map(size -> List.of("-Dquorate.memory=" + size))
                .orElse(List.of());
        return start(List.of(), flags, System.getProperty("java.class.path"), options, log, ended);
    }

    /// Starts a node with a heap like that of this process, and so with room for the same values.
    public static NodeProcess startWithOwnHeap(List<String> options, Path log) throws IOException {
        List<String> flags = List.of("-Xmx" + (Runtime.getRuntime().maxMemory() >> 20) + "m");
        return start(List.of(), flags, System.getProperty("java.class.path"), options, log, _ -> {});
    }

    /// A node's memory: what QUORATE_MEMORY says, or its part of half of the machine's, but enough for its heap.
    ///
    /// @return empty if only a heap is given: the node derives its memory from that
    private static Optional<String> memory(int nodeCount) {
        String given = System.getenv("QUORATE_MEMORY");
        if (given != null && !given.isEmpty()) return Optional.of(given);
        boolean hasHeap = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(flag -> flag.startsWith("-Xmx") || flag.startsWith("-XX:MaxRAM"));
        if (hasHeap || System.getenv("QUORATE_HEAP") != null) return Optional.empty();
        long all = 4 * Runtime.getRuntime().maxMemory(); // the default heap is a quarter of the memory
        return Optional.of(Math.max(MEMORY_MIB_MIN, all / 2 / nodeCount >> 20) + "m");
    }

    /// Like [#start(List, Path, int, Consumer)], with more options.
    ///
    /// @param before words before the command, such as `nsenter`, which must replace itself by the command
    /// @param flags additional JVM flags
    /// @param classPath class path of the program
    static NodeProcess start(
            List<String> before,
            List<String> flags,
            String classPath,
            List<String> options,
            Path log,
            Consumer<NodeProcess> ended)
            throws IOException {
        var arguments = new ArrayList<>(flags());
        arguments.addAll(flags);
        arguments.addAll(List.of("-cp", withoutTools(classPath), MAIN, "start", "--until-input-ends"));
        arguments.addAll(options);
        return launch(before, arguments, log, log, ended);
    }

    /// A class path without the jars that the launchers add for every command but `start`.
    static String withoutTools(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> !entry.matches(".*/tools/[^/]+\\.jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /// Starts any command, with no JVM flags but those among the arguments. The caller has to end it.
    ///
    /// @param arguments those of `java`
    /// @param errors file to which standard error is appended
    public static NodeProcess run(List<String> arguments, Path log, Path errors) throws IOException {
        return launch(List.of(), arguments, log, errors, _ -> {});
    }

    private static NodeProcess launch(
            List<String> before, List<String> arguments, Path log, Path errors, Consumer<NodeProcess> ended)
            throws IOException {
        var command = new ArrayList<>(before);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(arguments);
        var process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                .start();
        var node = new NodeProcess(process, log);
        var _ = process.onExit().thenAccept(_ -> {
            if (!node.isToEnd) ended.accept(node);
        });
        return node;
    }

    /// Several nodes share a laptop, so the young generation, which is most of an idle node's memory, has half of its
    /// usual size. The heap grows beyond that only for large values. Flags of this process, from the launcher or
    /// QUORATE_JAVA_OPTS, take precedence, except agents, which can run only once.
    private static List<String> flags() {
        String heap = Objects.requireNonNullElse(System.getenv("QUORATE_HEAP"), "768m");
        var flags =
                new ArrayList<>(List.of("-Xmx" + heap, "-Xmn80m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
        flags.add("-Dio.netty.leakDetection.level=disabled");
        // As in dist/node-options.sh, with less inlining: several nodes compile on the same cores.
        flags.addAll(List.of("-XX:FreqInlineSize=120", "-XX:InlineSmallCode=800"));
        if (hasLargePages()) flags.add("-XX:+UseTransparentHugePages");
        for (String given : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!given.startsWith("-agent") && !given.startsWith("-javaagent")) flags.add(given);
        }
        return flags;
    }

    private static boolean hasLargePages() {
        try {
            return !Files.readString(LARGE_PAGES).contains("[never]");
        } catch (IOException notLinux) {
            return false;
        }
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public synchronized boolean isPaused() {
        return isAlive() && pause != null;
    }

    /// Sends `kill -9`, and waits until the process has ended.
    public void kill() throws InterruptedException {
        isToEnd = true;
        process.destroyForcibly();
        process.waitFor();
        resume();
    }

    /// Sends SIGTERM, without waiting.
    public void terminate() throws InterruptedException {
        isToEnd = true;
        resume();
        // Process.destroy would also end the node's input. The node would take its parent for dead, and cut its stop
        // short.
        process.toHandle().destroy();
    }

    /// Waits for the end of the process, but no longer than a time.
    public boolean endsWithin(long millis) throws InterruptedException {
        return process.waitFor(millis, TimeUnit.MILLISECONDS);
    }

    /// Waits until the process has ended, and kills it if that takes too long.
    ///
    /// @return whether it ended by itself
    public boolean awaitEnd(long millisMax) throws InterruptedException {
        if (endsWithin(millisMax)) return true;
        kill();
        return false;
    }

    /// Sends SIGSTOP.
    public synchronized void pause() throws IOException {
        if (pause != null) return;
        Process its = new ProcessBuilder("sh", "-c", PAUSE, Long.toString(pid()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var said = new BufferedReader(new InputStreamReader(its.getInputStream(), StandardCharsets.UTF_8));
        if (said.readLine() == null) throw new IOException("process " + pid() + " cannot be paused");
        pause = its;
    }

    /// Sends SIGCONT if the process is paused.
    public synchronized void resume() throws InterruptedException {
        Process its = pause;
        pause = null;
        if (its == null) return;
        try {
            its.getOutputStream().close();
        } catch (IOException gone) {
            // The process that kept the node paused was killed.
        }
        its.waitFor();
    }

    public int exitStatus() {
        return process.exitValue();
    }

    /// The last lines of the node's output.
    public List<String> lastLines() throws IOException {
        List<String> lines = Files.readAllLines(log);
        return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
    }
}
