package io.quorate.core.quorum;

import java.time.Duration;

/// Times and bounds of replicas without a leader.
///
/// @param answerTime time after which a client's operation has failed
/// @param resendTime time after which an unanswered question is sent again
/// @param hedgeTime time after which a read asks more replicas than it needs
/// @param compareTime time between two comparisons with another replica
/// @param forgetTime time between two attempts to forget what is removed
/// @param hintTime age at which hints are dropped; comparisons then find the difference
/// @param skewMax how far a clock may be ahead before other nodes stop following it
public record QuorumConfig(
        Duration answerTime,
        Duration resendTime,
        Duration hedgeTime,
        Duration compareTime,
        Duration forgetTime,
        Duration hintTime,
        Duration skewMax) {
    /// The same times with another bound on the clocks.
    public QuorumConfig withSkewMax(Duration max) {
        return new QuorumConfig(answerTime, resendTime, hedgeTime, compareTime, forgetTime, hintTime, max);
    }

    public static final QuorumConfig DEFAULT = new QuorumConfig(
            Duration.ofSeconds(3),
            Duration.ofMillis(500),
            Duration.ofMillis(20),
            Duration.ofSeconds(10),
            Duration.ofMinutes(1),
            Duration.ofHours(3),
            Duration.ofMillis(500));
}
