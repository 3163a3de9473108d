package io.quorate.core.lock;

import io.quorate.core.lock.LockRow.Lease;
import io.quorate.core.store.RowKey;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.SequencedMap;

/// The leases that this process has applied as a follower, timed by its monotonic clock. If it leads next, it need not
/// believe a wall clock that contradicts them.
///
/// A lease began before it was applied, and after the last moment up to which the replica had everything.
final class Sightings {
    /// About 4 MB with names of usual length. Older leases are measured without a sighting.
    private static final int COUNT_MAX = 20_000;

    /// Allowance for clocks that are nearly right.
    private static final long TOLERANCE_NANOS = 250 * Leases.NANOS_PER_MILLI;

    /// @param latestEndNanos the end of the lease if it began when it was applied
    /// @param ageNanos longest time by which it began earlier; empty if unknown
    private record Sighting(Lease lease, long latestEndNanos, OptionalLong ageNanos) {}

    private final SequencedMap<RowKey, Sighting> byLock = new LinkedHashMap<>();

    /// Learns of a lock's new row.
    ///
    /// @param stampMillis the time of the record
    /// @param ageNanos the greatest possible age of the replica's state without that row; empty if it is unknown
    void applied(RowKey row, LockRow lock, long stampMillis, long nowNanos, OptionalLong ageNanos) {
        Lease lease = lock.lease();
        if (lease == null) {
            byLock.remove(row);
            return;
        }
        // A move copies a lease that began long before its record.
        boolean isCopy = lease.endMillis() - lease.lengthMillis() < stampMillis;
        long latestEndNanos = nowNanos + lease.lengthMillis() * Leases.NANOS_PER_MILLI;
        byLock.putLast(row, new Sighting(lease, latestEndNanos, isCopy ? OptionalLong.empty() : ageNanos));
        if (byLock.size() > COUNT_MAX) byLock.pollFirstEntry();
    }

    /// The end of a lease by the monotonic clock.
    ///
    /// @param claimedNanos its end if the wall clocks are right
    /// @return that end if it is possible; else the latest possible one
    long endNanos(RowKey row, Lease lease, long claimedNanos) {
        Sighting seen = byLock.get(row);
        if (seen == null || !seen.lease().equals(lease)) return claimedNanos;
        long earlierNanos = seen.latestEndNanos() - claimedNanos;
        boolean isPossible = earlierNanos >= 0
                && earlierNanos - TOLERANCE_NANOS <= seen.ageNanos().orElse(Long.MAX_VALUE);
        return isPossible ? claimedNanos : seen.latestEndNanos();
    }
}
