package io.quorate.bench.cluster;

import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Starts the processes of a store, and stops them again if one of them fails.
final class Launch {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(100);

    private Launch() {}

    interface Start {
        ServerProcess start(int number) throws IOException;
    }

    interface Condition {
        boolean holds() throws IOException;
    }

    interface Completion<T> {
        T complete(List<ServerProcess> servers) throws IOException;
    }

    /// Starts all processes, waits until each is ready, and creates a store from them.
    static <T> T all(int count, Start start, ServerProcess.Probe probe, Completion<T> completion) throws IOException {
        List<ServerProcess> servers = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) servers.add(start.start(i));
            for (ServerProcess server : servers) server.awaitReady(probe);
            return completion.complete(List.copyOf(servers));
        } catch (IOException | RuntimeException failure) {
            for (ServerProcess server : servers) server.close();
            throw failure;
        }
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
            try {
                Thread.sleep(POLL);
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for " + what);
            }
        }
    }
}
