package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The time between two reigns, in which requests are parked instead of refused.
///
/// An interim begins when a leader hands over, to another process or to itself with another replica set, and when a
/// process takes an epoch over. It ends when this process serves requests, when another node is known to lead, or when
/// it has lasted too long. Then the parked requests are run again: each is served, or refused with the reason. None of
/// them had any effect before.
public final class Interim {
    /// Time limit for each of three waits: a leader prepares to hand over; it then waits for its successor;
    /// requests wait for a takeover. Each normally takes a few round trips and syncs. A client that gets no answer
    /// for longer asks another node.
    private static final long PATIENCE_NANOS = 1_000_000_000;

    /// Round trips on distant links that each wait may take in addition.
    private static final int ROUND_TRIPS = 3;

    /// Most requests parked in one partition. A connection parks at most one.
    private static final int PARKED_MAX = 65_536;

    private final Replica replica;
    private final HeldReplies<?> held;
    private final Consumer<Runnable> again;
    private final ArrayDeque<Runnable> parked = new ArrayDeque<>();

    private boolean isOpen;
    private long untilNanos;
    /// Set while this process leads and hands over; null otherwise.
    private @Nullable HandOver handOver;
    /// True once the successor may take over.
    private boolean isReady;
    /// The newest epoch whose takeover requests have waited for: they wait for each takeover once.
    private long awaitedEpoch;

    /// @param again receives each parked request, to run it later: not from inside a call of the replica
    public Interim(Replica replica, HeldReplies<?> held, Consumer<Runnable> again) {
        this.replica = replica;
        this.held = held;
        this.again = again;
    }

    /// Starts to hand over, if this process serves as leader and is not handing over already.
    ///
    /// @return whether it has started
    public boolean handOver(NodeId successor, long nowNanos) {
        if (handOver != null || !isServing()) return false;
        handOver = new HandOver(replica, held, successor);
        isReady = false;
        open(nowNanos);
        return true;
    }

    /// The node that may take over now; empty if this leader is not ready, or is not handing over.
    public Optional<NodeId> successor() {
        HandOver leaving = handOver;
        return leaving != null && isReady && leaving.isReady() ? Optional.of(leaving.successor()) : Optional.empty();
    }

    /// True if this process leads and is handing over.
    public boolean isHandingOver() {
        return handOver != null;
    }

    /// True if requests are parked now.
    public boolean isOpen() {
        return isOpen;
    }

    /// True if [#look] has nothing to do until the replica's state changes.
    public boolean isAtRest() {
        return !isOpen && handOver == null;
    }

    /// True if so many requests are parked that the next one must be refused.
    public boolean isFull() {
        return parked.size() >= PARKED_MAX;
    }

    /// Parks a request.
    ///
    /// @throws IllegalStateException if requests are not parked now, or too many are
    public void park(Runnable request) {
        if (!isOpen || isFull()) throw new IllegalStateException(parked.size() + " are parked, and no more can be");
        parked.add(request);
    }

    /// Learns that the reign, or the attempt at one, is over. If this leader was handing over, requests wait for
    /// its successor.
    public void deposed(long nowNanos) {
        if (handOver == null) return;
        handOver = null;
        open(nowNanos);
    }

    /// False if [#look] would do nothing now, as after nearly every turn.
    public boolean isDue() {
        return !isAtRest() || !isServing() && isComing() && replica.promised() > awaitedEpoch;
    }

    private boolean isComing() {
        return replica.isTakingOver() || replica.reign() != null;
    }

    /// Begins or ends the wait if it is time; to be called after each turn, and from time to time.
    public void look(long nowNanos) {
        if (isServing()) {
            stay(nowNanos);
            return;
        }
        boolean isComing = isComing();
        if (isComing && replica.promised() > awaitedEpoch) {
            awaitedEpoch = replica.promised();
            open(nowNanos);
        }
        boolean isElsewhere = !isComing && replica.leader().isPresent();
        if (isElsewhere || isOver(nowNanos)) close();
    }

    /// Ends the wait, because this process serves, unless it is handing over.
    private void stay(long nowNanos) {
        if (handOver != null && !isReady && handOver.isReady()) {
            isReady = true;
            handOver.giveUpLeases();
            open(nowNanos);
        }
        if (handOver == null || isOver(nowNanos)) close();
    }

    private boolean isServing() {
        Reign reign = replica.reign();
        return reign != null && reign.isServing();
    }

    private boolean isOver(long nowNanos) {
        return nowNanos - untilNanos >= 0;
    }

    private void open(long nowNanos) {
        isOpen = true;
        untilNanos =
                nowNanos + PATIENCE_NANOS + ROUND_TRIPS * replica.distances().farthestNanos();
    }

    private void close() {
        isOpen = false;
        handOver = null;
        while (!parked.isEmpty()) again.accept(parked.remove());
    }
}
