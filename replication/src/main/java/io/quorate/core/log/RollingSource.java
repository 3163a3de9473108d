package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Answers the requests for chunks of rolling snapshots. Each request says how far its receiver is, so a snapshot
/// outlasts pauses, restarts and changes of the leader.
final class RollingSource {
    /// Ticks without a request after which a receiver gives its turn to others.
    private static final int IDLE_TICKS_MAX = 100;

    private static final class Receiver {
        final Snapshots.Chunks chunks;
        final ChunkWindow window;
        Message.Fetch asked;
        long askedTick;
        boolean isReading;

        Receiver(Snapshots.Chunks chunks, ChunkWindow window, Message.Fetch asked) {
            this.chunks = chunks;
            this.window = window;
            this.asked = asked;
        }
    }

    private final Supplier<Snapshots.Chunks> opener;
    private final LongSupplier promised;
    private final Backlogs backlogs;
    private final Peers peers;
    private final LogLimits limits;
    private final Map<NodeId, Receiver> receivers = new TreeMap<>();
    private long tickCount;

    RollingSource(
            Supplier<Snapshots.Chunks> opener,
            LongSupplier promised,
            Backlogs backlogs,
            Peers peers,
            LogLimits limits) {
        this.opener = opener;
        this.promised = promised;
        this.backlogs = backlogs;
        this.peers = peers;
        this.limits = limits;
    }

    void fetch(NodeId from, Message.Fetch fetch) {
        // A node without room gives its turn to others.
        if (peers.supplyOf(from) != Supply.ALL) return;
        int ticks = peers.ticksTo(from);
        Receiver receiver = receivers.computeIfAbsent(
                from, _ -> new Receiver(opener.get(), new ChunkWindow(ticks > 0 ? ChunkWindow.SIZE_MAX : 1), fetch));
        receiver.asked = fetch;
        receiver.askedTick = tickCount;
        receiver.window.asked(fetch.after(), tickCount, Math.max(2, ticks));
        send(from, receiver);
    }

    private void send(NodeId to, Receiver receiver) {
        byte[] after = receiver.window.due();
        if (after == null || receiver.isReading) return;
        receiver.isReading = true;
        receiver.chunks.read(after, limits.chunkBytesMax(), chunk -> {
            receiver.isReading = false;
            // The chunk may have entries of an epoch that the receiver has not promised.
            if (receiver.asked.epoch() != promised.getAsLong()) return;
            if (receiver.window.sends(chunk, tickCount)) {
                RollingHead head = RollingHead.of(chunk);
                if (head.isFirst()) backlogs.awaits(to, head.mark().redone());
                peers.send(to, new Message.Chunk(receiver.asked.epoch(), receiver.asked.snapshot(), chunk));
            }
            send(to, receiver);
        });
    }

    void tick() {
        tickCount++;
        closeUnaskedSince(tickCount - IDLE_TICKS_MAX);
    }

    boolean isAtRest() {
        return receivers.isEmpty();
    }

    void close() {
        closeUnaskedSince(Long.MAX_VALUE);
    }

    private void closeUnaskedSince(long tick) {
        for (var all = receivers.values().iterator(); all.hasNext(); ) {
            Receiver receiver = all.next();
            if (receiver.askedTick >= tick) continue;
            all.remove();
            receiver.chunks.close();
        }
    }
}
