package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.PartitionId;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/// Tracks since when each leader has been asked without a break to prepare for another replica set.
final class Preparations {
    /// Twice the time that a leader tries. A leader may be unable to prepare because it waits for the very replica
    /// that is to be removed (`ack=all`). The change is then made all the same, and the outcome of pending writes
    /// is uncertain.
    private static final long PATIENCE_NANOS = Duration.ofSeconds(2).toNanos();

    private SortedMap<PartitionId, Long> sinceNanos = new TreeMap<>();
    private SortedMap<PartitionId, Long> sinceNanosBefore = new TreeMap<>();

    /// Begins another decision: leaders that it does not ask are forgotten.
    void beginDecision() {
        sinceNanosBefore = sinceNanos;
        sinceNanos = new TreeMap<>();
    }

    /// Notes that a leader is not ready, and is asked in this decision.
    ///
    /// @return whether its time is up, so that the change is made anyway
    boolean ask(PartitionId partition, long nowNanos) {
        long since = sinceNanosBefore.getOrDefault(partition, nowNanos);
        sinceNanos.put(partition, since);
        return nowNanos - since >= PATIENCE_NANOS;
    }
}
