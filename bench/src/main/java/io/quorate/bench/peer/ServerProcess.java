package io.quorate.bench.peer;

import io.quorate.server.client.RespClient;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A server that runs as a child of this process, on a free port of the loopback address, in a folder that is deleted
/// when the server is closed.
///
/// Must be closed; if not, a shutdown hook kills the server when this process ends.
public final class ServerProcess implements AutoCloseable {
    /// A JVM on a busy machine needs some seconds, a launcher that has to build first a minute or two.
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);

    private static final Duration STOPPED_WITHIN = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int ANSWER_MILLIS = 2_000;
    private static final int LOG_LINES = 20;
    private static final String DATA = "data";

    private static final Set<ServerProcess> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(ServerProcess::kill), "stop-servers"));
    }

    private final String name;
    private final Path folder;
    private final Path log;
    private final InetSocketAddress address;
    private final List<String> words;
    /// Replaced by a restart.
    private volatile Process process;

    /// Starts a server and waits until it replies to `PING`.
    ///
    /// @param parent a folder on the disk to measure, in which the server's own folder is created
    /// @throws IOException if the program is missing, ends, or does not reply within three minutes; the message has
    ///     the
    ///     end of its output
    public static ServerProcess start(ServerCommand command, Durability durability, Path parent) throws IOException {
        ServerProcess server = launch(command, durability, parent, Ports.free(1).getFirst());
        try {
            server.awaitReady(ServerProcess::answersPing);
        } catch (IOException failure) {
            server.close();
            throw failure;
        }
        return server;
    }

    /// Starts a server without waiting for it: it may need others that are started later.
    ///
    /// @param port value for `{port}`
    /// @throws IOException if the program is missing
    public static ServerProcess launch(ServerCommand command, Durability durability, Path parent, int port)
            throws IOException {
        return launch(command, durability, parent, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /// As above, for a server with a loopback address of its own.
    ///
    /// @param address its port is the value for `{port}`
    public static ServerProcess launch(
            ServerCommand command, Durability durability, Path parent, InetSocketAddress address) throws IOException {
        Path folder = Files.createTempDirectory(parent, "quorate-bench-");
        try {
            var server = new ServerProcess(command, durability, folder, address);
            RUNNING.add(server);
            return server;
        } catch (IOException failure) {
            delete(folder);
            throw failure;
        }
    }

    private ServerProcess(ServerCommand command, Durability durability, Path folder, InetSocketAddress address)
            throws IOException {
        this.name = command.name();
        this.folder = folder;
        this.log = folder.resolve("log");
        this.address = address;
        Path data = Files.createDirectory(folder.resolve(DATA));
        this.words = command.words(address.getPort(), data, durability);
        this.process = spawn();
    }

    private Process spawn() throws IOException {
        // The working folder is that of this process, so that a program may be given by a relative path.
        return new ProcessBuilder(words)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    /// Kills the server with SIGKILL, and waits until the process has ended. The folder stays.
    public void crash() throws IOException {
        killAll();
        try {
            process.waitFor();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + name + " died");
        }
    }

    /// Stops all threads of the server, by SIGSTOP. [#close()] waits 20 seconds for a frozen server.
    public void freeze() throws IOException {
        if (!signal("STOP")) throw new IOException(name + " has ended; its output:\n" + logTail());
    }

    /// Lets a frozen server run on, unless it has ended.
    public void thaw() throws IOException {
        boolean _ = signal("CONT");
    }

    private boolean signal(String signal) throws IOException {
        if (!process.isAlive()) return false;
        Process kill = new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + process.pid()).start();
        return kill.onExit().join().exitValue() == 0;
    }

    /// Starts the server again after a [#crash()], with the same folder and port. Does not wait until it is ready.
    public void restart() throws IOException {
        process = spawn();
    }

    public String name() {
        return name;
    }

    public InetSocketAddress address() {
        return address;
    }

    /// The addresses of servers, in the same order.
    public static List<InetSocketAddress> addresses(List<ServerProcess> servers) {
        return servers.stream().map(ServerProcess::address).toList();
    }

    /// The value of `{data}`.
    public Path data() {
        return folder.resolve(DATA);
    }

    public long pid() {
        return process.pid();
    }

    /// CPU time of the server since its start, including children that have ended.
    ///
    /// @throws IOException if the server has ended
    public Duration cpuTime() throws IOException {
        return CpuTime.ofProcess(process.pid());
    }

    /// Resident memory of the server, without its children.
    ///
    /// @throws IOException if the server has ended
    public long residentBytes() throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
            String line = lines.filter(l -> l.startsWith("VmRSS:"))
                    .findFirst()
                    .orElseThrow(() -> new IOException(name + " has ended"));
            return Long.parseLong(line.replaceAll("\\D", "")) * 1_024; // VmRSS:     12345 kB
        }
    }

    /// The version lines in the server's `INFO server`, such as `redis_version:7.0.15`.
    public String version() throws IOException {
        try (var client = new RespClient(address, ANSWER_MILLIS)) {
            return client.text("INFO", "server")
                    .lines()
                    .filter(l -> l.matches("(quorate|redis|valkey|kvrocks)_version:.*"))
                    .collect(Collectors.joining(", "));
        }
    }

    /// The last lines of the server's output.
    public String logTail() {
        try {
            List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
        } catch (IOException failure) {
            return "(no output: " + failure.getMessage() + ")";
        }
    }

    /// Stops the server, by force if necessary, and deletes its folder.
    @Override
    public void close() throws IOException {
        process.destroy();
        try {
            if (!process.waitFor(STOPPED_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) killAll();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            killAll();
        }
        RUNNING.remove(this);
        delete(folder);
    }

    /// Tells whether a server is ready.
    public interface Probe {
        boolean isReady(InetSocketAddress server);
    }

    /// Waits until the server is ready.
    ///
    /// @throws IOException if the server ends, or is not ready within three minutes; the message has the end of its
    ///     output
    public void awaitReady(Probe probe) throws IOException {
        long began = System.nanoTime();
        while (!probe.isReady(address)) {
            try {
                if (process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new IOException(name + " ended with status " + process.exitValue()
                            + " before it was ready; its output:\n" + logTail());
                }
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while " + name + " started");
            }
            if (System.nanoTime() - began > READY_WITHIN.toNanos()) {
                throw new IOException(
                        name + " was not ready within " + READY_WITHIN.toSeconds() + "  s; its output:\n" + logTail());
            }
        }
    }

    /// The probe for servers that speak the Redis protocol.
    public static boolean answersPing(InetSocketAddress server) {
        try (var client = new RespClient(server, ANSWER_MILLIS)) {
            return client.text("PING").equals("PONG");
        } catch (IOException notYet) { // it does not listen yet, or returns `-LOADING`
            return false;
        }
    }

    /// The probe for a node of a cluster, which answers `PING` before it carries requests out.
    public static boolean isServing(InetSocketAddress node) {
        try (var client = new RespClient(node, ANSWER_MILLIS)) {
            client.call("DBSIZE");
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /// The probe for servers that accept connections only once they are ready.
    public static boolean listens(InetSocketAddress server) {
        try (var socket = new Socket()) {
            socket.connect(server);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void killAll() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private void kill() {
        killAll();
        try {
            process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS); // otherwise it may still write to the folder
            delete(folder);
        } catch (IOException | UncheckedIOException failure) {
            // Ignored: this process is ending, and the remaining files are in a folder for temporary files.
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(path);
        }
    }
}
