package io.quorate.server.peer;

import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Pulse;
import io.quorate.server.net.WallClock;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends heartbeats while the shard's thread is busy.
///
/// A node whose shard's thread is stuck for very long is of no use: then the heartbeats stop, so that other nodes take
/// over its partitions.
final class StandIn {
    /// Age of a heartbeat that is late: they leave ten times a second.
    static final long LATE_NANOS = 150_000_000;

    /// Longer than any turn that a request within the limits may cause, and as long as clients wait for a majority.
    static final long STUCK_NANOS = 5_000_000_000L;

    private final PeerSender network;
    private final WallClock clock;
    private volatile @Nullable Pulse pulse;

    StandIn(PeerSender network, WallClock clock) {
        this.network = network;
        this.clock = clock;
    }

    void beat(Pulse newest) {
        pulse = newest;
    }

    /// Sends a heartbeat if that of the shard's thread is late.
    ///
    /// @return nanoseconds until the next call: no heartbeat can be due before
    long tick() {
        return tick(System.nanoTime(), TimeUnit.MILLISECONDS.toMicros(clock.millis()));
    }

    long tick(long nowNanos, long wallMicros) {
        Pulse last = pulse;
        if (last == null) return Pulse.INTERVAL_NANOS;
        long silence = nowNanos - last.madeNanos();
        if (silence < LATE_NANOS) return LATE_NANOS - silence;
        if (silence <= STUCK_NANOS) {
            byte[] frame = last.frame(nowNanos, wallMicros);
            for (NodeId peer : last.peers()) network.send(peer, frame, true);
        }
        return Pulse.INTERVAL_NANOS;
    }
}
