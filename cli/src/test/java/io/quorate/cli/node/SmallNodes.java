package io.quorate.cli.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;

/// Nodes with the least memory that the manual allows, and with the flags that the launcher gives them.
final class SmallNodes implements AutoCloseable {
    /// A single node, or a cluster of three.
    enum Kind {
        SINGLE(1, 1),
        CLUSTER(3, 1),
        FOUR_SHARDS(3, 4);

        final int nodeCount;
        final int shardCount;

        Kind(int nodeCount, int shardCount) {
            this.nodeCount = nodeCount;
            this.shardCount = shardCount;
        }
    }

    /// Requests to the nodes, and checks of their replies.
    interface Trial {
        void run(SmallNodes nodes) throws Exception;

        default Trial andThen(Trial next) {
            return nodes -> {
                run(nodes);
                nodes.assertAlive();
                next.run(nodes);
            };
        }
    }

    /// As `dist/node-options.sh` derives them from `QUORATE_MEMORY=512m`.
    private static final List<String> FLAGS = List.of(
            "-Xmx204m",
            "-Xmn48m",
            "-XX:SurvivorRatio=3",
            "-XX:+UseCompactObjectHeaders",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dio.netty.leakDetection.level=disabled",
            "-Dquorate.unreported-heap-bytes=5033164",
            "-Dquorate.memory=512m");

    /// Time for which a request is repeated that was refused with nothing done, as after a change of leaders.
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final Kind kind;
    private final List<String[]> commands = new ArrayList<>();
    private final List<Launched> nodes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    SmallNodes(Kind kind, Path folder) throws IOException {
        this.kind = kind;
        List<Integer> peerPorts = new ArrayList<>();
        for (int i = 0; i < kind.nodeCount; i++) peerPorts.add(FreePorts.next());
        String all = peerPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int i = 0; i < kind.nodeCount; i++) {
            ports.add(FreePorts.next());
            List<String> words = new ArrayList<>(List.of("start", "--admin-port", "-1", "--port", "" + ports.get(i)));
            words.addAll(List.of("--data", folder.resolve("n" + i).toString()));
            // One thread reads the replies of a crowd, so the turn of the last client may come after minutes.
            words.addAll(List.of("--set", "limits.output-stall=3600"));
            if (kind != Kind.SINGLE) {
                words.addAll(List.of("--name", "n" + i, "--join", all, "--peer-port", "" + peerPorts.get(i)));
                words.addAll(List.of("--direct-port", "" + FreePorts.next(), "--set", "shards=" + kind.shardCount));
            }
            commands.add(words.toArray(String[]::new));
        }
        start();
    }

    /// A test for each trial on each kind of nodes, which must live afterwards. `-Dkinds=REGEX` and `-Dtrials=REGEX`
    /// choose among them.
    static Stream<DynamicTest> tests(Path folder, Trial preparation, Map<String, Trial> trials) {
        List<String> names = trials.keySet().stream()
                .filter(name -> name.matches(System.getProperty("trials", ".*")))
                .toList();
        return Stream.of(Kind.values())
                .filter(kind -> !names.isEmpty() && kind.name().matches(System.getProperty("kinds", ".*")))
                .flatMap(kind -> {
                    var series = new Series(kind, folder, preparation);
                    return names.stream()
                            .map(name -> dynamicTest(kind + ": " + name, () -> {
                                series.run(name, Objects.requireNonNull(trials.get(name)));
                                // An `onClose` of this inner stream would run before its tests.
                                if (name.equals(names.getLast())) series.close();
                            }));
                });
    }

    /// Trials on the same nodes. A failure ends these, so that each is reported for its own cause.
    private static final class Series {
        private final Kind kind;
        private final Path folder;
        private final Trial preparation;
        private @Nullable SmallNodes running;

        Series(Kind kind, Path folder, Trial preparation) {
            this.kind = kind;
            this.folder = folder;
            this.preparation = preparation;
        }

        void run(String name, Trial trial) throws Exception {
            SmallNodes nodes = running;
            running = null;
            boolean isNew = nodes == null;
            if (nodes == null) nodes = new SmallNodes(kind, Files.createTempDirectory(folder, "nodes"));
            try {
                if (isNew) preparation.run(nodes);
                trial.run(nodes);
                nodes.assertAlive();
                nodes.call("FLUSHALL");
                running = nodes;
            } catch (IOException | ExecutionException | AssertionError failure) {
                throw new AssertionError(name + "\n" + nodes.outputs(), failure);
            } finally {
                if (running == null) nodes.close();
            }
        }

        void close() {
            if (running != null) running.close();
        }
    }

    private String outputs() {
        return nodes.stream().map(Launched::output).collect(Collectors.joining("\n\n"));
    }

    static List<String[]> one(String... request) {
        return List.<String[]>of(request);
    }

    /// A request: the words of its beginning, and then so many groups of words.
    static String[] words(String beginning, int count, IntFunction<List<String>> each) {
        List<String> words = new ArrayList<>(List.of(beginning.split(" ", -1)));
        for (int i = 0; i < count; i++) words.addAll(each.apply(i));
        return words.toArray(String[]::new);
    }

    /// Sends any bytes to the first node, and returns the first line of its answer.
    String firstLine(String bytes) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), ports.getFirst())) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1)).readLine();
        }
    }

    private void start() throws IOException {
        for (String[] command : commands) nodes.add(Launched.run(FLAGS, command));
        try {
            for (Launched node : nodes) node.port();
        } catch (IOException failure) {
            close();
            throw failure;
        }
    }

    /// Kills all nodes, so that they replay their logs, and starts them again.
    void restart() throws IOException {
        close();
        start();
    }

    private static boolean isAlive(Launched node) {
        return ProcessHandle.of(node.pid()).filter(ProcessHandle::isAlive).isPresent();
    }

    /// A client of one of the nodes, which take turns.
    RespClient connect(int number) throws IOException {
        return new RespClient(ports.get(number % ports.size()), (int) PATIENCE.toMillis());
    }

    /// True for an error after which a client repeats its request.
    static boolean isPassing(@Nullable Object reply) {
        return reply instanceof RespClient.Refused(String message)
                && message.matches("(?s)(TRYAGAIN|OVERLOADED|UNCERTAIN|CLUSTERDOWN|LOADING) .*");
    }

    /// Sends requests on a new connection until the last one gets a reply that counts.
    @Nullable
    Object ask(int node, List<String[]> requests) throws IOException {
        long began = System.nanoTime();
        while (true) {
            Object reply = null;
            try (RespClient client = connect(node)) {
                client.send(requests);
                for (int i = 0; i < requests.size(); i++) reply = client.receive();
            }
            if (!isPassing(reply) || System.nanoTime() - began > PATIENCE.toNanos()) return reply;
        }
    }

    /// Sends a request that has to succeed.
    @Nullable
    Object call(String... request) throws IOException {
        Object reply = ask(0, List.<String[]>of(request));
        if (reply instanceof RespClient.Refused(String message)) throw new AssertionError(request[0] + ": " + message);
        return reply;
    }

    /// Checks that all nodes run, and that each takes a write.
    void assertAlive() throws IOException {
        for (Launched node : nodes) assertThat(isAlive(node)).as(node::output).isTrue();
        for (int i = 0; i < nodes.size(); i++)
            assertThat(ask(i, List.<String[]>of(new String[] {"SET", "alive", "1"})))
                    .isEqualTo("OK");
    }

    /// The value of a setting that is a number.
    int setting(String name) throws IOException {
        return Integer.parseInt(String.valueOf(((List<?>) Objects.requireNonNull(call("CONFIG", "GET", name))).get(1)));
    }

    @Override
    public void close() {
        nodes.forEach(Launched::close);
        nodes.clear();
    }
}
