package io.quorate.core.membership;

import java.time.Duration;

/// Settings of the failure detector. The defaults come from measurements in docs/internals/testing.md.
///
/// @param heartbeatInterval time between two heartbeats of a node, 10 ms to 10 s
/// @param threshold phi at which a peer counts as silent, 1 to 100; higher values detect failures later, but with more
///     certainty
/// @param windowSamples number of gaps between heartbeats on which the estimate is based, 4 to 1,024
/// @param helpers number of other nodes that are asked before a node is suspected, 1 to 16
public record MembershipConfig(Duration heartbeatInterval, double threshold, int windowSamples, int helpers) {
    /// Defaults of a node.
    public static final MembershipConfig DEFAULT = new MembershipConfig(Duration.ofMillis(100), 32, 256, 3);

    /// Number of ticks per heartbeat interval: the precision with which silences are measured.
    private static final int TICKS_PER_INTERVAL = 4;

    public MembershipConfig {
        if (heartbeatInterval.toMillis() < 10 || heartbeatInterval.toSeconds() > 10) {
            throw new IllegalArgumentException(
                    "heartbeat interval: " + heartbeatInterval.toMillis() + " ms (must be 10 ms to 10 s)");
        }
        if (!(threshold >= 1 && threshold <= 100)) {
            throw new IllegalArgumentException("threshold: " + threshold + " (must be 1 to 100)");
        }
        if (windowSamples < 4 || windowSamples > 1_024) {
            throw new IllegalArgumentException("window: " + windowSamples + " samples (must be 4 to 1,024)");
        }
        if (helpers < 1 || helpers > 16) {
            throw new IllegalArgumentException("helpers: " + helpers + " (must be 1 to 16)");
        }
    }

    /// Interval at which [Membership#tick()] must be called.
    public Duration tickInterval() {
        return Duration.ofNanos(tickNanos());
    }

    long heartbeatIntervalNanos() {
        return heartbeatInterval.toNanos();
    }

    long tickNanos() {
        return heartbeatInterval.toNanos() / TICKS_PER_INTERVAL;
    }

    /// Longest time without any input, ticks included; after a longer gap, this process must have been stopped.
    long ownGapMaxNanos() {
        return 2 * tickNanos();
    }

    /// Lower bound for the estimated standard deviation. Without it, a quiet network would make the detector so
    /// confident that a single lost heartbeat would count as proof of failure.
    long deviationMinNanos() {
        return heartbeatInterval.toNanos() / 4;
    }

    /// Time limit for the answers of helpers, which are asked again at each tick until then.
    long probeTimeoutNanos() {
        return heartbeatInterval.toNanos();
    }
}
