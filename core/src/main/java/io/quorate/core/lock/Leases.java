package io.quorate.core.lock;

import io.quorate.core.command.Execution;
import io.quorate.core.lock.LockRow.Lease;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// Measures leases. The process that has given a lease uses its monotonic clock, so no change of the wall clock
/// shortens or lengthens it.
///
/// Any other leader goes by the end that the row names in the partition's time. So a lease does not begin anew with an
/// election. [Sightings] overrule a time that cannot be right. Without a sighting, and with a time that is behind, the
/// lease ends at the latest one length after the leader first looked at a lock.
///
/// Nothing is written when a lease ends: the next holder's record says so, and only a leader can commit that.
final class Leases {
    static final long NANOS_PER_MILLI = 1_000_000;

    /// Far more than the longest lease, and no overflow as nanoseconds.
    private static final long MILLIS_MAX = 1L << 40;

    /// A moment in a reign, by the monotonic clock: all leases of other processes were given before it.
    private record Reign(long epoch, long nanos) {}

    private final LockEnv env;
    private final Rules rules;
    private final Sightings sightings = new Sightings();
    private final SortedMap<Integer, Reign> reigns = new TreeMap<>();

    /// Names this process in the leases that it gives; 0 before the first one.
    private long clock;

    Leases(LockEnv env, Rules rules) {
        this.env = env;
        this.rules = rules;
    }

    /// A lease that begins now.
    Lease begin(Execution execution, long millis) {
        while (clock == 0) clock = env.random();
        return new Lease(
                millis, execution.nowMillis() + millis, clock, env.monotonicNanos() + millis * NANOS_PER_MILLI);
    }

    /// See [Sightings#applied].
    void applied(RowKey row, LockRow lock, long stampMillis, LongFunction<OptionalLong> ages) {
        long now = env.monotonicNanos();
        sightings.applied(row, lock, stampMillis, now, ages.apply(now));
    }

    /// The time for which a lock is still held; 0 if it is free.
    long remainingNanos(Execution execution, RowKey row, LockRow lock) {
        Lease lease = lock.lease();
        if (lease == null) return 0;
        long now = env.monotonicNanos();
        long leftMillis = Math.clamp(lease.endMillis() + 1 - execution.nowMillis(), -MILLIS_MAX, MILLIS_MAX);
        long byTime = leftMillis * NANOS_PER_MILLI;
        if (lease.clock() == clock) {
            return Math.max(0, rules.hold(Rule.LOCK_IGNORES_WALL_CLOCK) ? lease.endNanos() - now : byTime);
        }
        long atMost = reignNanos(execution.partition(), now) + lease.lengthMillis() * NANOS_PER_MILLI - now;
        if (!rules.hold(Rule.LEASE_OUTLIVES_REIGN)) return Math.max(0, atMost);
        return Math.max(0, Math.min(sightings.endNanos(row, lease, now + byTime) - now, atMost));
    }

    private long reignNanos(int partition, long now) {
        long epoch = env.epochOf(partition);
        Reign reign = reigns.get(partition);
        if (reign != null && reign.epoch() == epoch) return reign.nanos();
        reigns.put(partition, new Reign(epoch, now));
        return now;
    }
}
