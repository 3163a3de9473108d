package io.quorate.bench.aging;

import io.quorate.bench.cluster.LocalCluster;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One side of the comparison: a node or a cluster, and one connection to it.
final class Side implements AutoCloseable {
    private static final int ANSWER_MILLIS = 60_000;

    private final List<ServerProcess> servers = new ArrayList<>();
    private @Nullable RespClient client;

    /// Starts the nodes, waits until they serve, and connects to the first.
    ///
    /// @param ports four for each node
    void start(Runner runner, int nodes, List<Integer> ports) throws IOException {
        if (nodes == 1) {
            ServerCommand alone = ServerCommand.quorate(runner.launcher()).with(List.of("--admin-port", "-1"));
            servers.add(ServerProcess.launch(alone, Durability.FSYNC, runner.folder(), ports.getFirst()));
            servers.getFirst().awaitReady(ServerProcess::isServing);
        } else {
            List<List<String>> arguments = Collections.nCopies(nodes, List.of(ServerCommand.SPREAD));
            servers.addAll(new LocalCluster(runner.launcher(), runner.folder(), arguments, ports).nodes());
        }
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
        return Calm.cpuTime(servers);
    }

    @Override
    public void close() throws IOException {
        if (client != null) client.close();
        for (ServerProcess server : servers) server.close();
    }
}
