package io.quorate.bench.cluster;

import io.quorate.bench.figures.Calm;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Starts the processes of a store, and stops them again if the store cannot be completed.
final class Launch {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(100);

    /// Adds servers to a launch, and creates a store from them.
    interface Steps<T> {
        T take(Launch launch) throws IOException;
    }

    interface Condition {
        boolean holds() throws IOException;
    }

    private final Path folder;
    private final List<ServerProcess> servers = new ArrayList<>();

    private Launch(Path folder) {
        this.folder = folder;
    }

    /// @param folder folder of the servers' data
    static <T> T of(Path folder, Steps<T> steps) throws IOException {
        var launch = new Launch(folder);
        try {
            return steps.take(launch);
        } catch (IOException | RuntimeException failure) {
            for (ServerProcess server : launch.servers) server.close();
            throw failure;
        }
    }

    void add(ServerCommand command, Durability durability, int port) throws IOException {
        servers.add(ServerProcess.launch(command, durability, folder, port));
    }

    void add(ServerCommand command, Durability durability, InetSocketAddress address) throws IOException {
        servers.add(ServerProcess.launch(command, durability, folder, address));
    }

    /// Waits until each server is ready, and returns them all.
    List<ServerProcess> awaitReady(ServerProcess.Probe probe) throws IOException {
        for (ServerProcess server : servers) server.awaitReady(probe);
        return List.copyOf(servers);
    }

    /// Waits until a condition holds.
    ///
    /// @throws IOException if it does not hold within a minute
    static void await(String what, Condition condition) throws IOException {
        long began = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new IOException("waited " + PATIENCE.toSeconds() + " s for " + what);
            }
            Calm.sleep(POLL);
        }
    }
}
