package io.quorate.core.quorum;

import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.store.RowKey;
import java.util.Optional;

/// The surroundings of a replica without a leader: time, timers, and the way to other replicas of its partition.
public interface QuorumEnv {
    long monotonicNanos();

    /// Milliseconds since 1970 by this machine's clock, which may be wrong.
    long wallMillis();

    /// False while a starting node has compared its clock with no other node's.
    default boolean isClockChecked() {
        return true;
    }

    void schedule(long delayNanos, Runnable task);

    /// False if a node is known to be down. It is then sent nothing but hints, later.
    boolean isReachable(NodeId node);

    /// True for a node that leaves the cluster and has not been heard for long: nobody waits for its rows any more.
    default boolean isGone(NodeId node) {
        return false;
    }

    /// The reason why this replica promises no time now, such as a table that leaves with its time; empty if it does.
    default Optional<String> whyNoTime() {
        return Optional.empty();
    }

    default Distances distances() {
        return Distances.NONE;
    }

    default FillPace fillPace() {
        return FillPace.NONE;
    }

    /// A cell that is not removed was written here, by a client or for another replica.
    default void wrote(RowKey row, Cell cell) {}

    void send(NodeId to, QuorumMessage message);

    /// As [#send], for a message that nobody waits for: it may leave a little later.
    default void sendPatiently(NodeId to, QuorumMessage message) {
        send(to, message);
    }
}
