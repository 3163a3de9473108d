package io.quorate.core.log;

import java.time.Duration;

/// Settings of leases; the same on all nodes of a cluster.
///
/// @param lengthNanos how long a node honours a lease that it grants, and how long it waits after a restart for leases
///     that it may have granted before; 0 for a cluster without leases, in which no clock is read. It must not be
///     lowered while leases of the old length may be in force
/// @param driftPpmMax how much faster or slower than true time the monotonic clock of any node may run, in parts per
///     million
public record LeaseTerms(long lengthNanos, int driftPpmMax) {
    /// Default of a node.
    ///
    /// Half a second is less than it takes to notice that a leader has died, and at most what a node waits before
    /// it stands for election, so neither is delayed by a lease. A kernel slews its clock by at most a tenth plus
    /// 500 ppm (adjtimex(2)), and a crystal is off by less than another thousandth.
    public static final LeaseTerms DEFAULT =
            new LeaseTerms(Duration.ofMillis(500).toNanos(), 110_000);

    /// No leases.
    public static final LeaseTerms NONE = new LeaseTerms(0, 0);

    private static final int MILLION = 1_000_000;

    public LeaseTerms {
        if (lengthNanos < 0 || driftPpmMax < 0 || driftPpmMax >= MILLION / 2) {
            throw new IllegalArgumentException("lengthNanos: " + lengthNanos + ", driftPpmMax: " + driftPpmMax
                    + " (must not be negative, and driftPpmMax below " + MILLION / 2 + ")");
        }
    }

    /// How long a leader may rely on a lease, counted from when it asked for it.
    ///
    /// With a bound d on drift, the leader's clock may be slow by d and the granting node's fast by d. Of a length
    /// L, at most L (1 - d) / (1 + d) is then safe, which is at least L (1 - 2d).
    long heldNanos(long grantedNanos) {
        return grantedNanos - (long) Math.ceil((double) grantedNanos * 2 * driftPpmMax / MILLION);
    }
}
