package io.quorate.core.command;

import io.quorate.core.Skips;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/// A real `redis-server` on a free port of this machine, with one connection.
///
/// Comparisons run the program that the environment variable `QUORATE_COMPARED_REDIS` names, else the one on the path.
public final class RedisServer implements AutoCloseable {
    private static final String PROGRAM = "redis-server";
    private static final String COMPARED = System.getenv().getOrDefault("QUORATE_COMPARED_REDIS", PROGRAM);

    /// In Redis, `SORT` refuses valid numbers after any command has parsed one that was out of range. This command
    /// parses a valid number, which resets that state, and writes nothing.
    private static final byte[][] FORGETTING = {
        {'z', 'a', 'd', 'd'}, {'n', 'o', 'n', 'e'}, {'x', 'x'}, {'1'}, {'m'},
    };

    private final Process process;
    private final RespConnection connection;
    private final RedisVersion version;

    private RedisServer(Process process, RespConnection connection) throws IOException {
        this.process = process;
        this.connection = connection;
        String about = new String(((Reply.Bulk) connection.run("INFO", "server")).bytes(), StandardCharsets.UTF_8);
        version = about.contains("redis_version:7.4.") ? RedisVersion.V7_4 : RedisVersion.V7_0;
    }

    /// Starts the Redis that Quorate is compared with.
    ///
    /// @param folder working directory of the server
    /// @param options names and values of settings in turn, in addition to those that keep the server from writing
    ///     files
    public static RedisServer start(Path folder, String... options) throws IOException {
        return launch(COMPARED, folder, options);
    }

    /// As [#start], but always the Redis on the path, which has the version of `redis-cli`.
    public static RedisServer startFromPath(Path folder, String... options) throws IOException {
        return launch(PROGRAM, folder, options);
    }

    /// As [#start], with the program that an environment variable names.
    public static RedisServer startOf(String variable, Path folder, String... options) throws IOException {
        String program = System.getenv(variable);
        if (program == null) throw new IOException(variable + " names no server: see docs/internals/testing.md");
        return launch(program, folder, options);
    }

    private static RedisServer launch(String program, Path folder, String... options) throws IOException {
        int port = freePort();
        List<String> command = new ArrayList<>(
                List.of(program, "--port", "" + port, "--bind", "127.0.0.1", "--save", "", "--daemonize", "no"));
        command.addAll(List.of("--dir", folder.toString()));
        command.addAll(List.of(options));
        ProcessBuilder server = new ProcessBuilder(command).redirectErrorStream(true);
        server.environment().put("LC_ALL", "C"); // the order in which SORT compares text
        Process process;
        try {
            process = server.start();
        } catch (IOException missing) {
            throw new IOException("this test needs " + program + ", which .ci/install installs", missing);
        }
        try {
            awaitReady(process);
            return new RedisServer(process, new RespConnection(port));
        } catch (IOException failure) {
            process.destroy();
            throw failure;
        }
    }

    private static int freePort() throws IOException {
        try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        }
    }

    private static void awaitReady(Process process) throws IOException {
        var output = new StringBuilder();
        var reader = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        for (String line;
                (line = reader.readLine()) != null;
                output.append(line).append('\n')) {
            if (line.contains("Ready to accept connections")) {
                Thread.ofPlatform().daemon().name("redis-log").start(() -> discard(reader));
                return;
            }
        }
        throw new IOException("redis-server did not start:\n" + output);
    }

    /// Redis stands still when its warnings have filled the pipe.
    private static void discard(BufferedReader log) {
        try (log) {
            log.transferTo(Writer.nullWriter());
        } catch (IOException _) {
            // The server has ended.
        }
    }

    public Reply run(byte[]... arguments) throws IOException {
        return runAll(List.<byte[][]>of(arguments)).getFirst();
    }

    /// Sends several commands at once.
    public List<Reply> runAll(List<byte[][]> commands) throws IOException {
        List<byte[][]> sent = new ArrayList<>();
        for (byte[][] command : commands) {
            if (isSort(command)) sent.add(FORGETTING);
            sent.add(command);
        }
        Iterator<Reply> replies = connection.runAll(sent).iterator();
        List<Reply> wanted = new ArrayList<>(commands.size());
        for (byte[][] command : commands) {
            if (isSort(command)) replies.next();
            wanted.add(replies.next());
        }
        return wanted;
    }

    private static boolean isSort(byte[][] command) {
        return new String(command[0], StandardCharsets.ISO_8859_1)
                .toLowerCase(Locale.ROOT)
                .startsWith("sort");
    }

    public Reply run(String... arguments) throws IOException {
        return connection.run(arguments);
    }

    public RedisVersion version() {
        return version;
    }

    /// For a test of what has changed since Redis 7.0: see [Skips#unless].
    public void requireFollowedVersion() {
        Skips.unless(version.isFollowed(), "redis-server 7.4, named by QUORATE_COMPARED_REDIS");
    }

    /// The port of the server.
    public int port() {
        return connection.port();
    }

    @Override
    public void close() throws IOException {
        connection.close();
        process.destroy();
        process.onExit().join();
    }
}
