package io.quorate.core.node.metadata;

import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.log.ElectionConfig;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.membership.MembershipConfig;
import io.quorate.core.quorum.QuorumConfig;
import java.time.Duration;

/// Settings of a node in a cluster.
///
/// @param controlInterval interval at which the leader of `system` decides, and at which the other nodes report to it
/// @param stuckAfter time without progress, although entries wait to be committed, after which a leader reports that it
///     does not serve: it may reach the controller, but none of its followers
/// @param leaseTerms leases for tables with `reads=lease`; without leases such tables confirm their reads like others.
///     While no client reads from such a table, the only cost is that a restarted process promises nothing for the
///     length of a lease. That is at most the election time-out, for which it waits anyway
/// @param logLimits bounds on how much is sent at once
/// @param recycleEveryBytes bytes appended to the commit log between two rounds of recycling: about twice as much is
///     kept on disk, and about as much in memory
/// @param quorum times of partitions without leaders
public record NodeConfig(
        MembershipConfig membership,
        ControllerConfig controller,
        ElectionConfig election,
        Duration controlInterval,
        Duration stuckAfter,
        LeaseTerms leaseTerms,
        LogLimits logLimits,
        long recycleEveryBytes,
        QuorumConfig quorum) {
    /// A restart reads twice as much in some seconds, and checkpoints of thousands of partitions are small next to
    /// it.
    private static final long RECYCLE_EVERY_BYTES = 256L << 20;

    /// Defaults of a node. Ten decisions a second are far more than there are events. Three seconds are far longer
    /// than any disk should take, and shorter than most clients wait.
    public static final NodeConfig DEFAULT = new NodeConfig(
            MembershipConfig.DEFAULT,
            ControllerConfig.DEFAULT,
            ElectionConfig.DEFAULT,
            Duration.ofMillis(100),
            Duration.ofSeconds(3),
            LeaseTerms.DEFAULT);

    public NodeConfig {
        if (recycleEveryBytes < 1) {
            throw new IllegalArgumentException("recycleEveryBytes: " + recycleEveryBytes + " (must be at least 1)");
        }
        if (controlInterval.isNegative() || controlInterval.isZero()) {
            throw new IllegalArgumentException("controlInterval: " + controlInterval + " (must be above 0)");
        }
        if (stuckAfter.compareTo(controlInterval) <= 0) {
            throw new IllegalArgumentException(
                    "stuckAfter: " + stuckAfter + " (must be above controlInterval, " + controlInterval + ")");
        }
        if (leaseTerms.lengthNanos() > election.timeout().toNanos()) {
            throw new IllegalArgumentException("leaseTerms: " + leaseTerms.lengthNanos() / 1_000_000
                    + " ms (must not be above the election time-out, "
                    + election.timeout().toMillis() + " ms, or a restarted cluster has to wait for leases)");
        }
    }

    /// Settings with the default times of partitions without leaders.
    public NodeConfig(
            MembershipConfig membership,
            ControllerConfig controller,
            ElectionConfig election,
            Duration controlInterval,
            Duration stuckAfter,
            LeaseTerms leaseTerms,
            LogLimits logLimits,
            long recycleEveryBytes) {
        this(
                membership,
                controller,
                election,
                controlInterval,
                stuckAfter,
                leaseTerms,
                logLimits,
                recycleEveryBytes,
                QuorumConfig.DEFAULT);
    }

    /// Settings with the default limits of the log and the default amount to keep.
    public NodeConfig(
            MembershipConfig membership,
            ControllerConfig controller,
            ElectionConfig election,
            Duration controlInterval,
            Duration stuckAfter,
            LeaseTerms leaseTerms) {
        this(
                membership,
                controller,
                election,
                controlInterval,
                stuckAfter,
                leaseTerms,
                LogLimits.DEFAULT,
                RECYCLE_EVERY_BYTES);
    }
}
