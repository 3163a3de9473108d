package io.quorate.bench.cluster;

import static io.quorate.bench.figures.Calm.sleep;

import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Measures how long no client gets a write acknowledged after a leader is killed with `kill -9`.
///
/// A client at each node writes the same key, about 100 times a second. The result is the longest time without any
/// acknowledgement, from the kill until the node is back and the cluster has settled, so that it includes disturbances
/// by the node's return.
final class Failover {
    static final String KEY = "key:failover";

    /// Time for a restarted node to catch up, and to lead again if it should.
    private static final Duration CALM = Duration.ofSeconds(4);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(10);
    /// A cluster that accepts no write for this long has failed.
    private static final Duration LOST = Duration.ofMinutes(2);

    private final Watched store;
    private final List<ServerProcess> servers;

    private long lastAcknowledged;
    private long longestNanos;
    private volatile boolean isOver;

    /// A store whose leaders can be killed.
    interface Watched {
        /// The leader of the key that is written.
        ServerProcess leader() throws IOException;

        /// Writes the key through one node.
        ///
        /// @param again is asked after each acknowledgement whether to write once more
        /// @throws IOException if the node cannot be reached, or a write was not acknowledged
        void write(ServerProcess via, BooleanSupplier again) throws IOException;

        /// Tells whether a restarted node takes part again.
        ServerProcess.Probe probe();
    }

    Failover(Watched store, List<ServerProcess> servers) {
        this.store = store;
        this.servers = servers;
    }

    /// Kills leaders, one after the other.
    ///
    /// @return the longest time without acknowledged writes after each kill
    List<Duration> measure(int kills) throws IOException {
        acknowledged();
        List<Duration> pauses = new ArrayList<>();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ServerProcess server : servers) clients.execute(() -> writeOn(server));
            try {
                sleep(CALM);
                for (int i = 0; i < kills; i++) pauses.add(kill());
            } finally {
                isOver = true;
            }
        }
        return pauses;
    }

    private Duration kill() throws IOException {
        ServerProcess leader = store.leader();
        restartClock();
        leader.crash();
        long killed = System.nanoTime();
        while (!isAcknowledgedSince(killed)) {
            if (System.nanoTime() - killed > LOST.toNanos()) {
                throw new IOException(
                        "no write was acknowledged for " + LOST.toSeconds() + " s after a leader's death");
            }
            sleep(BETWEEN_WRITES);
        }
        leader.restart();
        leader.awaitReady(store.probe());
        sleep(CALM);
        return longest();
    }

    private void writeOn(ServerProcess server) {
        while (!isOver) {
            try {
                store.write(server, () -> {
                    acknowledged();
                    LockSupport.parkNanos(BETWEEN_WRITES.toNanos());
                    return !isOver;
                });
            } catch (IOException refused) {
                // The node is dead, or knows no leader: try again until the measurement ends.
                LockSupport.parkNanos(BETWEEN_WRITES.toNanos());
            }
        }
    }

    private synchronized void acknowledged() {
        long now = System.nanoTime();
        longestNanos = Math.max(longestNanos, now - lastAcknowledged);
        lastAcknowledged = now;
    }

    private synchronized void restartClock() {
        longestNanos = 0;
    }

    private synchronized boolean isAcknowledgedSince(long nanos) {
        return lastAcknowledged - nanos > 0;
    }

    private synchronized Duration longest() {
        return Duration.ofNanos(longestNanos);
    }
}
