package io.quorate.core.node.host;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.membership.RecentDelays;
import java.util.function.LongSupplier;

/// Measures how long the syncs of the commit log take.
final class SyncTimes {
    private static final int COUNT_MAX = 256;

    private final RecentDelays delays = new RecentDelays(COUNT_MAX);
    private boolean isSyncing;
    private long sinceNanos;
    private long syncedLsn;

    /// To be called whenever a sync may have begun or ended.
    void look(CommitLog log, LongSupplier clock) {
        if (log.isSyncing() == isSyncing && log.syncedLsn() == syncedLsn) return;
        long now = clock.getAsLong();
        if (isSyncing) delays.add(now, now - sinceNanos);
        isSyncing = log.isSyncing();
        sinceNanos = now;
        syncedLsn = log.syncedLsn();
    }

    long highNanos(long nowNanos) {
        return delays.highNanos(nowNanos).orElse(0);
    }
}
