package io.quorate.core.log;

import java.time.Duration;

/// Time-outs for the election of a leader.
///
/// @param timeout how long a follower waits for a silent leader, and a leader for a silent majority: 100 ms to 60 s. A
///     node stands after one to two time-outs, drawn anew each time, so that two nodes seldom stand together
/// @param heartbeat interval of a leader's heartbeats: at most a third of `timeout`, or one lost message would pass for
///     a dead leader
public record ElectionConfig(Duration timeout, Duration heartbeat) {
    /// Default of a node: the death of a leader is noticed after 0.5 to 1 s.
    public static final ElectionConfig DEFAULT = new ElectionConfig(Duration.ofMillis(500), Duration.ofMillis(100));

    public ElectionConfig {
        if (timeout.toMillis() < 100 || timeout.toSeconds() > 60) {
            throw new IllegalArgumentException(
                    "election time-out: " + timeout.toMillis() + " ms (must be 100 ms to 60 s)");
        }
        if (heartbeat.toMillis() < 1 || heartbeat.multipliedBy(3).compareTo(timeout) > 0) {
            throw new IllegalArgumentException("heartbeat: " + heartbeat.toMillis()
                    + " ms (must be at least 1 ms, and at most a third of the election time-out, "
                    + timeout.toMillis() + " ms)");
        }
    }

    long timeoutNanos() {
        return timeout.toNanos();
    }

    long heartbeatNanos() {
        return heartbeat.toNanos();
    }
}
