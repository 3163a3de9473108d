package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;

/// The surroundings of the failure detector. No call blocks.
public interface MembershipEnv {
    /// Monotonic time in nanoseconds from an arbitrary start. It may stop while the process is stopped.
    long monotonicNanos();

    /// The wall clock, microseconds since 1970. It may jump either way.
    long wallMicros();

    /// Sends a message, or loses it: no message is relied on to arrive. Never delivers from inside the call.
    void send(NodeId to, MembershipMessage message);

    /// A node has become suspected, or is no longer suspected.
    void changed(Verdict verdict);
}
