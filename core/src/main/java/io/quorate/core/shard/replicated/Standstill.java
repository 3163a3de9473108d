package io.quorate.core.shard.replicated;

import io.quorate.core.log.ReplicaLog;

/// Detects that a leader's log stands still although entries wait to be committed: the leader may be cut off.
public final class Standstill {
    /// Time without progress after which reads at level `eventual` stop waiting for a majority. Longer than a
    /// round trip with a sync takes, and too short for people to notice.
    private static final long CUT_OFF_NANOS = 250_000_000;

    /// Whether entries waited at the last check.
    private boolean wasWaiting;
    /// Committed offset at the last check.
    private long committed;
    /// Time since when the log has not advanced although entries wait.
    private long sinceNanos;

    public void look(ReplicaLog log, long nowNanos) {
        boolean isWaiting = log.committed() < log.end().offset();
        if (!isWaiting || !wasWaiting || log.committed() != committed) sinceNanos = nowNanos;
        wasWaiting = isWaiting;
        committed = log.committed();
    }

    /// True if the last check has found that nothing waits: there is nothing to check until the next entry.
    public boolean isAtRest() {
        return !wasWaiting;
    }

    public boolean isCutOff(long nowNanos) {
        return wasWaiting && nowNanos - sinceNanos > CUT_OFF_NANOS;
    }
}
