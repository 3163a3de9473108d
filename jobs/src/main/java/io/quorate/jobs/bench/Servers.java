package io.quorate.jobs.bench;

import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.FileUtils;

/// The servers of a run, on free loopback ports, and their temporary folder. Both end with this process.
final class Servers implements AutoCloseable {
    /// A server starts in less time than this, even on a busy machine.
    private static final Duration START_MAX = Duration.ofMinutes(3);

    private final Path folder;
    private final List<Process> processes = new CopyOnWriteArrayList<>();

    Servers(Path parent) throws IOException {
        folder = Files.createTempDirectory(Files.createDirectories(parent.toAbsolutePath()), "quorate-bench");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    Path folder() {
        return folder;
    }

    /// Starts a server, and waits until it serves.
    ///
    /// @param words the command, with the placeholders `{port}` and `{data}`
    /// @return the server's port
    int start(String name, List<String> words) throws IOException, InterruptedException {
        int port;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        Path data = Files.createDirectory(folder.resolve(name));
        Path log = folder.resolve(name + ".log");
        var builder = new ProcessBuilder(words.stream()
                .map(word -> word.replace("{port}", Integer.toString(port)).replace("{data}", data.toString()))
                .toList());
        builder.environment().remove("QUORATE_JAVA_OPTS"); // they are Spark's
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        processes.add(process);
        long start = System.nanoTime();
        while (!serves(port)) {
            if (process.waitFor(200, TimeUnit.MILLISECONDS) || System.nanoTime() - start > START_MAX.toNanos()) {
                throw new IOException(name + " did not start: " + Files.readString(log));
            }
        }
        return port;
    }

    @Override
    public synchronized void close() {
        for (Process process : processes) process.destroyForcibly().onExit().join();
        FileUtils.deleteQuietly(folder.toFile());
    }

    private static boolean serves(int port) {
        try (QuorateClient client = QuorateClient.connect("127.0.0.1:" + port)) {
            client.read("DBSIZE");
            return true;
        } catch (QuorateException notYet) {
            return false;
        }
    }
}
