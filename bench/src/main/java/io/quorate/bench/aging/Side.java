package io.quorate.bench.aging;

import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// One side of the comparison: a node or a cluster, and one connection to it.
final class Side implements AutoCloseable {
    private static final int ANSWER_MILLIS = 60_000;

    private final List<ServerProcess> servers = new ArrayList<>();
    private @Nullable RespClient client;

    /// Starts the nodes, and does not wait for them.
    ///
    /// @param ports four for each node
    void launch(AgingOptions options, List<Integer> ports) throws IOException {
        int each = AgingOptions.PORTS_PER_NODE;
        String join = IntStream.range(0, options.nodes())
                .mapToObj(i -> "127.0.0.1:" + ports.get(i * each + 3))
                .collect(Collectors.joining(","));
        for (int i = 0; i < options.nodes(); i++) {
            List<Integer> its = ports.subList(i * each, (i + 1) * each);
            ServerCommand command = options.nodes() == 1
                    ? ServerCommand.quorate(options.launcher()).with(List.of("--admin-port", "-1"))
                    : ServerCommand.member(options.launcher(), "n" + (i + 1), join, its.get(1), its.get(2), its.get(3))
                            .with(List.of(ServerCommand.SPREAD));
            servers.add(ServerProcess.launch(command, Durability.FSYNC, options.folder(), its.getFirst()));
        }
    }

    /// Waits until the nodes serve, and connects to the first.
    void connect() throws IOException {
        for (ServerProcess server : servers) server.awaitReady(ServerProcess::isServing);
        client = new RespClient(servers.getFirst().address(), ANSWER_MILLIS);
    }

    @Nullable
    Object call(String... request) throws IOException {
        return Objects.requireNonNull(client).call(request);
    }

    /// Sends one pipeline, and waits for all its replies.
    ///
    /// @throws IOException if a request is refused
    void send(List<String[]> requests) throws IOException {
        Objects.requireNonNull(client).send(requests);
        for (String[] request : requests) {
            if (client.receive() instanceof RespClient.Refused(String message)) {
                throw new IOException(String.join(" ", request) + ": " + message);
            }
        }
    }

    /// Processor time of all nodes since their start.
    Duration cpuTime() throws IOException {
        Duration sum = Duration.ZERO;
        for (ServerProcess server : servers) sum = sum.plus(server.cpuTime());
        return sum;
    }

    @Override
    public void close() throws IOException {
        if (client != null) client.close();
        for (ServerProcess server : servers) server.close();
    }
}
