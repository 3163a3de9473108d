package io.quorate.bench.peer;

import io.quorate.server.client.RespClient;
import io.quorate.server.process.ChildProcess;
import io.quorate.server.process.WorkFolder;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// A server that runs as a child of this process, on a free port of the loopback address, in a folder that is deleted
/// when the server is closed.
///
/// Must be closed; if not, a shutdown hook kills the server when this process ends.
public final class ServerProcess implements AutoCloseable {
    private static final Duration STOPPED_WITHIN = Duration.ofSeconds(20);
    private static final int PROBE_MILLIS = 2_000;
    private static final int ANSWER_MILLIS = 10_000;

    private final String name;
    private final WorkFolder folder;
    private final InetSocketAddress address;
    private final ProcessBuilder command;
    /// Replaced by a restart.
    private volatile ChildProcess process;

    /// Starts a server and waits until it replies to `PING`.
    ///
    /// @param parent a folder on the disk to measure, in which the server's own folder is created
    /// @throws IOException if the program is missing, ends, or does not reply within three minutes; the message has
    ///     the end of its output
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
        var folder = new WorkFolder(parent, "quorate-bench-");
        try {
            return new ServerProcess(command, durability, folder, address);
        } catch (IOException failure) {
            folder.close();
            throw failure;
        }
    }

    private ServerProcess(ServerCommand server, Durability durability, WorkFolder folder, InetSocketAddress address)
            throws IOException {
        this.name = server.name();
        this.folder = folder;
        this.address = address;
        // The working folder is that of this process, so that a program may be given by a relative path.
        command = new ProcessBuilder(server.words(address.getPort(), Files.createDirectory(data()), durability))
                .redirectInput(new File("/dev/null"));
        process = folder.start(name, command);
    }

    /// Kills the server with SIGKILL, and waits until the process has ended. The folder stays.
    public void crash() {
        process.killWithDescendants();
    }

    /// Stops all threads of the server, by SIGSTOP.
    public void freeze() throws IOException {
        process.pause();
    }

    /// Lets a frozen server run on, unless it has ended.
    public void thaw() {
        process.resume();
    }

    /// Starts the server again after a [#crash()], with the same folder and port. Does not wait until it is ready.
    public void restart() throws IOException {
        process = folder.start(name, command);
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
        return folder.path().resolve("data");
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
        return figure("status", "VmRSS:") * 1_024; // VmRSS:     12345 kB
    }

    /// The bytes that the server has written to disks since its start.
    public long writtenBytes() throws IOException {
        return figure("io", "write_bytes:");
    }

    /// The number in a line of one of the server's files in `/proc`.
    private long figure(String file, String label) throws IOException {
        String line = Files.readAllLines(Path.of("/proc/" + process.pid(), file)).stream()
                .filter(l -> l.startsWith(label))
                .findFirst()
                .orElseThrow(() -> new IOException(name + " has ended"));
        return Long.parseLong(line.replaceAll("\\D", ""));
    }

    /// Sends a request on a connection of its own. See [RespClient#text].
    public String call(String... request) throws IOException {
        try (var client = new RespClient(address, ANSWER_MILLIS)) {
            return client.text(request);
        }
    }

    /// The version lines in the server's `INFO server`, such as `redis_version:7.0.15`.
    public String version() throws IOException {
        return call("INFO", "server")
                .lines()
                .filter(l -> l.matches("(quorate|redis|valkey|kvrocks)_version:.*"))
                .collect(Collectors.joining(", "));
    }

    /// The last lines of the server's output.
    public String logTail() {
        return String.join("\n", process.lastLines());
    }

    /// Stops the server, by force if necessary, and deletes its folder.
    @Override
    public void close() throws IOException {
        process.terminate();
        process.awaitEnd(STOPPED_WITHIN);
        folder.close();
    }

    /// Tells whether a server is ready.
    public interface Probe {
        boolean isReady(InetSocketAddress server);
    }

    /// See [ChildProcess#awaitReady].
    public void awaitReady(Probe probe) throws IOException {
        process.awaitReady(() -> probe.isReady(address));
    }

    /// The probe for servers that speak the Redis protocol.
    public static boolean answersPing(InetSocketAddress server) {
        return repliesWith(server, "PONG", "PING");
    }

    /// The probe for a node of a cluster, which answers `PING` before it carries requests out.
    public static boolean isServing(InetSocketAddress node) {
        return repliesWith(node, "", "DBSIZE");
    }

    /// True if a request succeeds, and its reply contains a text.
    public static boolean repliesWith(InetSocketAddress server, String text, String... request) {
        try (var client = new RespClient(server, PROBE_MILLIS)) {
            return client.text(request).contains(text);
        } catch (IOException notYet) { // it does not listen yet, or returns `-LOADING`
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
}
