package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sends other replicas the parts of the log that they lack: entries, or a snapshot of the applied state if the
/// entries are no longer in memory. One view serves all receivers, each at its own pace. A receiver
/// requests one chunk after the other, so at most one is on its way to it. A distant one is sent
/// more ahead: see [ChunkWindow]. Rolling snapshots need no view: they are offered here, and sent by [RollingSource].
final class SnapshotSource {
    /// Ticks for which a view waits for a request. The receiver may be restarting; but after that time the view's
    /// hold on the store, and on the log behind it, costs more than it is worth.
    private static final int IDLE_TICKS_MAX = 100;

    private final ProcessId self;
    private final Snapshots snapshots;
    private final ReplicaLog log;
    private final Peers peers;
    private final LogLimits limits;
    private final Rules rules;

    private long viewCount;
    private Snapshots.@Nullable View view;
    /// True while a view is being opened.
    private boolean isOpening;
    /// The nodes to which that view will be offered, and the epoch of each offer.
    private final SortedMap<NodeId, Long> asked = new TreeMap<>();
    private int idleTicks;
    /// The nodes whose next chunk is being read.
    private final SortedSet<NodeId> reading = new TreeSet<>();

    /// The windows of distant receivers of the open view.
    private final Map<NodeId, ChunkWindow> windows = new TreeMap<>();

    private long tickCount;

    SnapshotSource(ProcessId self, Snapshots snapshots, ReplicaLog log, Peers peers, LogLimits limits, Rules rules) {
        this.self = self;
        this.snapshots = snapshots;
        this.log = log;
        this.peers = peers;
        this.limits = limits;
        this.rules = rules;
    }

    /// The last entry in the open view: later entries are still needed. [Long#MAX_VALUE] if no view is open.
    long viewOffset() {
        return view == null ? Long.MAX_VALUE : view.coverage().last().offset();
    }

    /// Answers a process that takes over and has a shorter log.
    void pull(NodeId from, Message.Pull pull) {
        Position common = log.history().commonWith(log.end(), pull.history(), pull.end());
        if (common.offset() < log.base().offset()) {
            offer(from, pull.epoch());
            return;
        }
        List<Entry> entries = log.from(common.offset() + 1, limits.appendBytesMax());
        peers.send(from, new Message.Tail(pull.epoch(), common, entries));
    }

    /// Offers a snapshot to a node whose log ends before the first entry that this log has in memory.
    void offer(NodeId to, long epoch) {
        if (snapshots.rolls()) {
            peers.send(
                    to,
                    new Message.Offer(epoch, new Snapshot(SnapshotId.rolling(self), log.coverage(log.committed(), 0))));
            return;
        }
        // The log must continue from the view, or the receiver would need another snapshot at once.
        if (viewOffset() < log.base().offset()) close();
        if (view != null) {
            offer(to, epoch, view);
            return;
        }
        asked.put(to, epoch);
        if (isOpening) return;
        isOpening = true;
        snapshots.open(this::opened);
        if (rules.strikes(Fault.CLOSED_VIEW)) close();
    }

    /// As [#offer], for a leader whose entries begin behind an offset.
    void offerFrom(long base, NodeId to, long epoch) {
        if (viewOffset() < base) close();
        offer(to, epoch);
    }

    private void offer(NodeId to, long epoch, Snapshots.View of) {
        peers.send(to, new Message.Offer(epoch, new Snapshot(id(), coverage(of))));
    }

    private void opened(Snapshots.View opened) {
        isOpening = false;
        if (asked.isEmpty()) {
            opened.close(); // no node waits for it any more
            return;
        }
        view = opened;
        viewCount++;
        idleTicks = 0;
        asked.forEach((to, epoch) -> offer(to, epoch, opened));
        asked.clear();
    }

    private SnapshotId id() {
        return new SnapshotId(self, viewCount);
    }

    private Coverage coverage(Snapshots.View of) {
        if (rules.hold(Rule.SNAPSHOT_NAMES_ITS_OFFSET)) return of.coverage();
        return log.coverage(log.committed(), of.coverage().time());
    }

    void fetch(NodeId from, Message.Fetch fetch) {
        if (rules.strikes(Fault.CLOSED_VIEW)) close();
        Snapshots.View current = view;
        if (current == null || !fetch.snapshot().equals(id())) {
            offer(from, fetch.epoch());
            return;
        }
        idleTicks = 0;
        int ticks = peers.ticksTo(from);
        if (ticks > 0) {
            ChunkWindow window = windows.computeIfAbsent(from, _ -> new ChunkWindow(ChunkWindow.SIZE_MAX));
            window.asked(fetch.after(), tickCount, ticks);
            sendAhead(from, fetch, current, window);
            return;
        }
        if (!reading.add(from)) return;
        current.read(fetch.after(), limits.chunkBytesMax(), chunk -> {
            reading.remove(from);
            peers.send(from, new Message.Chunk(fetch.epoch(), fetch.snapshot(), chunk));
        });
    }

    private void sendAhead(NodeId to, Message.Fetch fetch, Snapshots.View of, ChunkWindow window) {
        byte[] after = window.due();
        if (after == null || !reading.add(to)) return;
        of.read(after, limits.chunkBytesMax(), chunk -> {
            reading.remove(to);
            if (window.sends(chunk, tickCount))
                peers.send(to, new Message.Chunk(fetch.epoch(), fetch.snapshot(), chunk));
            sendAhead(to, fetch, of, window);
        });
    }

    void tick() {
        tickCount++;
        if (view != null && ++idleTicks > IDLE_TICKS_MAX) close();
    }

    /// True if [#tick()] has nothing to do.
    boolean isAtRest() {
        return view == null;
    }

    void close() {
        asked.clear();
        if (view == null) return;
        view.close();
        view = null;
        reading.clear();
        windows.clear();
    }

    @Override
    public String toString() {
        return "view " + viewCount + (view == null ? " closed" : " of " + view.coverage() + " idle " + idleTicks)
                + (isOpening ? " opening for " + asked : "")
                + (reading.isEmpty() ? "" : " reading for " + reading);
    }
}
