package io.quorate.server.peer;

import io.netty.channel.EventLoop;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.server.net.ShardThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Simulates faults between a node and its connections: frames pass through here before they are sent and after they
/// are received ([#over]). Only frames are affected: connections stay open, as on a network that loses or delays
/// packets.
///
/// Any thread may set faults; frames pass on the connections' thread.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class FaultyPeers implements PeerSender {
    /// Anything longer would have the effect of a cut.
    private static final Duration DELAY_MAX = Duration.ofMinutes(1);
    /// Maximum size of the delayed frames for one node: as much as may wait for it without faults.
    private static final long KEPT_BYTES_MAX = 32 << 20;

    private record Kept(byte[] frame, boolean isUrgent, long dueNanos) {}

    private static final class Faults {
        private boolean isCutTo;
        private boolean isCutFrom;
        private long delayNanos;
        private double lostShare;
        /// Delayed frames in the order of sending, even if the delay has become shorter.
        private final Deque<Kept> kept = new ArrayDeque<>();

        private long keptBytes;
    }

    private final EventLoop loop;
    private final PeerSender network;
    private final RandomGenerator random;
    private final Consumer<Throwable> bugs;
    private final Map<NodeId, Faults> byNode = new HashMap<>();
    /// Introductions of nodes that have connected during a cut. The listener hears them when it heals: nodes introduce
    /// themselves only once.
    private final Map<NodeId, Introduction> unheard = new LinkedHashMap<>();

    private @Nullable PeerListener listener;

    /// @param network sends the frames that pass
    /// @param bugs receives exceptions thrown by tasks: the node must then stop
    FaultyPeers(EventLoop loop, PeerSender network, RandomGenerator random, Consumer<Throwable> bugs) {
        this.loop = loop;
        this.network = network;
        this.random = random;
        this.bugs = bugs;
    }

    // ---- Passing frames ----

    @Override
    public synchronized void send(NodeId to, byte[] frame, boolean isUrgent) {
        Faults faults = byNode.get(to);
        if (faults == null) {
            network.send(to, frame, isUrgent);
            return;
        }
        if (faults.isCutTo || faults.lostShare > 0 && random.nextDouble() < faults.lostShare) return;
        if (faults.delayNanos == 0 && faults.kept.isEmpty()) {
            network.send(to, frame, isUrgent);
        } else if (faults.keptBytes + frame.length <= KEPT_BYTES_MAX) {
            faults.keptBytes += frame.length;
            faults.kept.add(new Kept(frame, isUrgent, System.nanoTime() + faults.delayNanos));
            if (faults.kept.size() == 1) releaseWhenDue(to, faults);
        }
    }

    private void releaseWhenDue(NodeId to, Faults faults) {
        Kept first = faults.kept.peek();
        if (first == null) return;
        loop.schedule(
                ShardThreads.guarded(() -> release(to, faults), bugs),
                first.dueNanos - System.nanoTime(),
                TimeUnit.NANOSECONDS);
    }

    private synchronized void release(NodeId to, Faults faults) {
        long now = System.nanoTime();
        Kept first;
        while ((first = faults.kept.peek()) != null && first.dueNanos - now <= 0) {
            faults.kept.remove();
            faults.keptBytes -= first.frame.length;
            if (!faults.isCutTo) network.send(to, first.frame, first.isUrgent);
        }
        releaseWhenDue(to, faults);
    }

    /// Wraps a listener, so that it receives only frames that pass.
    PeerListener over(PeerListener told) {
        listener = told;
        return new PeerListener() {
            @Override
            public void receive(NodeId from, byte[] frame) {
                if (!isCutFrom(from)) told.receive(from, frame);
            }

            @Override
            public void heard(Introduction said) {
                if (!isKeptBack(said)) told.heard(said);
            }

            @Override
            public void lost(NodeId node) {
                forget(node);
                told.lost(node);
            }

            @Override
            public void ended(ProcessId process) {
                if (!isCutFrom(process.node()) && !isCutTo(process.node())) told.ended(process);
            }

            @Override
            public void removed() {
                told.removed();
            }
        };
    }

    private synchronized boolean isKeptBack(Introduction said) {
        NodeId node = said.newcomer().process().node();
        if (isCutFrom(node)) unheard.put(node, said);
        else unheard.remove(node);
        return unheard.containsKey(node);
    }

    private synchronized void forget(NodeId node) {
        unheard.remove(node);
    }

    private void introduceUnheard() {
        List<Introduction> heard = new ArrayList<>();
        PeerListener told;
        synchronized (this) {
            for (Introduction said : List.copyOf(unheard.values())) if (!isKeptBack(said)) heard.add(said);
            told = listener;
        }
        if (told != null) heard.forEach(told::heard);
    }

    synchronized boolean isCutTo(NodeId node) {
        Faults faults = byNode.get(node);
        return faults != null && faults.isCutTo;
    }

    private synchronized boolean isCutFrom(NodeId node) {
        Faults faults = byNode.get(node);
        return faults != null && faults.isCutFrom;
    }

    // ---- Setting faults ----

    /// Drops all frames to a node from now on.
    public synchronized void cutTo(NodeId node) {
        of(node).isCutTo = true;
    }

    /// Drops all frames from a node from now on.
    public synchronized void cutFrom(NodeId node) {
        of(node).isCutFrom = true;
    }

    /// Delays frames to a node from now on.
    ///
    /// @param delay 0 to 1 minute; 0 ends the fault
    public synchronized void delay(NodeId node, Duration delay) {
        if (delay.isNegative() || delay.compareTo(DELAY_MAX) > 0) {
            throw new IllegalArgumentException("delay: " + delay + " (must be 0 to " + DELAY_MAX + ")");
        }
        of(node).delayNanos = delay.toNanos();
    }

    /// Drops this share of the frames to a node at random from now on.
    ///
    /// @param share 0 to 1; 0 ends the fault
    public synchronized void lose(NodeId node, double share) {
        if (!(share >= 0 && share <= 1)) throw new IllegalArgumentException("share: " + share + " (must be 0 to 1)");
        of(node).lostShare = share;
    }

    /// Ends all faults. Delayed frames still arrive when they are due.
    public synchronized void heal() {
        for (Faults faults : byNode.values()) {
            faults.isCutTo = false;
            faults.isCutFrom = false;
            faults.delayNanos = 0;
            faults.lostShare = 0;
        }
        loop.execute(ShardThreads.guarded(this::introduceUnheard, bugs));
    }

    private Faults of(NodeId node) {
        return byNode.computeIfAbsent(node, _ -> new Faults());
    }
}
