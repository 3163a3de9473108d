package io.quorate.core.lock;

import io.quorate.core.command.Execution;
import io.quorate.core.lock.LockRow.Lease;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.SortedMap;
import java.util.TreeMap;

/// Measures leases. The process that has given a lease uses its monotonic clock, so no change of the wall clock
/// shortens or lengthens it.
///
/// Any other leader goes by the end that the row names in the partition's time. So a lease does not begin anew with an
/// election. If that time is behind, the lease ends at the latest one length after the leader first looked at a lock.
///
/// Nothing is written when a lease ends: the next holder's record says so, and only a leader can commit that.
final class Leases {
    static final long NANOS_PER_MILLI = 1_000_000;

    /// A moment in a reign, by the monotonic clock: all leases of other processes were given before it.
    private record Reign(long epoch, long nanos) {}

    private final LockEnv env;
    private final Rules rules;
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

    /// The time for which a lock is still held; 0 if it is free.
    long remainingNanos(Execution execution, LockRow lock) {
        Lease lease = lock.lease();
        if (lease == null) return 0;
        long now = env.monotonicNanos();
        boolean isOwn = lease.clock() == clock;
        if (isOwn && rules.hold(Rule.LOCK_IGNORES_WALL_CLOCK)) return Math.max(0, lease.endNanos() - now);
        long byTime = Math.clamp(lease.endMillis() + 1 - execution.nowMillis(), 0, lease.lengthMillis() + 1);
        if (isOwn) return byTime * NANOS_PER_MILLI;
        long atMost = reignNanos(execution.partition(), now) + lease.lengthMillis() * NANOS_PER_MILLI - now;
        if (!rules.hold(Rule.LEASE_OUTLIVES_REIGN)) return Math.max(0, atMost);
        return Math.max(0, Math.min(byTime * NANOS_PER_MILLI, atMost));
    }

    private long reignNanos(int partition, long now) {
        long epoch = env.epochOf(partition);
        Reign reign = reigns.get(partition);
        if (reign != null && reign.epoch() == epoch) return reign.nanos();
        reigns.put(partition, new Reign(epoch, now));
        return now;
    }
}
