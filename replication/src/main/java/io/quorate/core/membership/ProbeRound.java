package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/// A round of questions to other nodes about a silent peer.
///
/// The round ends when all have answered, or after a time limit. Until then, nodes that have not answered are asked
/// again.
final class ProbeRound {
    private final long number;
    private final SortedSet<NodeId> unanswered;

    /// True if only these answers can still save the peer from being suspected.
    private boolean isDecisive;

    /// True if a node that was asked had heard the peer, however long ago.
    private boolean isDoubted;

    private long startedNanos;

    ProbeRound(long number, Collection<NodeId> helpers, boolean isDecisive, long nowNanos) {
        this.number = number;
        this.unanswered = new TreeSet<>(helpers);
        this.isDecisive = isDecisive;
        this.startedNanos = nowNanos;
    }

    long number() {
        return number;
    }

    long startedNanos() {
        return startedNanos;
    }

    boolean isDecisive() {
        return isDecisive;
    }

    /// Notes that another node hears the peer after all.
    void foundIt() {
        isDecisive = false;
    }

    /// Notes that another node has heard the peer, however long ago.
    void doubt() {
        isDoubted = true;
    }

    boolean isDoubted() {
        return isDoubted;
    }

    SortedSet<NodeId> unanswered() {
        return unanswered;
    }

    /// @return whether this answer was still missing
    boolean answeredBy(NodeId helper) {
        return unanswered.remove(helper);
    }

    boolean isOver(long nowNanos, long timeoutNanos) {
        return unanswered.isEmpty() || nowNanos - startedNanos >= timeoutNanos;
    }

    /// Extends the round by a time in which this process was stopped, because answers may be waiting.
    void excuse(long nanos) {
        startedNanos += nanos;
    }
}
