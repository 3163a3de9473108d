package io.quorate.core.node.host;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.identity.Lineage;
import io.quorate.core.node.transport.NodeEnv;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/// Drops this node's copies of partitions in whose sets it no longer is.
///
/// The local metadata may be older than that of a leader which is filling this very copy for a learner. If a leader
/// was heard in the partition's newest epoch, perhaps by an earlier process of this node, the copy is therefore dropped
/// only by metadata newer than both the leader's last message and the start of this process.
public final class Retirees {
    /// @param epoch the newest epoch, in which this node is in no set
    /// @param heardCount number of messages from leaders at the last check
    /// @param sinceNanos when the number last changed
    /// @param isDone whether everything was dropped since then
    private record Retiree(long epoch, long heardCount, long sinceNanos, boolean isDone) {}

    /// Time between two searches for copies of ended partitions, while the metadata stays the same.
    private static final long SEARCH_NANOS = 1_000_000_000;

    private final NodeEnv env;
    private final Replicas replicas;
    private final LongPredicate hasMetadataUntil;
    private final SortedMap<PartitionId, Retiree> retirees = new TreeMap<>();
    private final Lull searches = new Lull(SEARCH_NANOS);

    /// @param hasMetadataUntil whether this node's metadata contains every decision made before a moment of its
    ///     monotonic clock
    public Retirees(NodeEnv env, Replicas replicas, LongPredicate hasMetadataUntil) {
        this.env = env;
        this.replicas = replicas;
        this.hasMetadataUntil = hasMetadataUntil;
    }

    /// Drops a partition, because the metadata names this node in none of its sets.
    public void leave(PartitionId id, long epoch) {
        retirees.put(id, retire(id, new Retiree(epoch, -1, 0, false)));
    }

    /// Keeps a partition, because the metadata names this node in one of its sets.
    public void stay(PartitionId id) {
        retirees.remove(id);
    }

    /// Checks again: a leader that does not know the decision yet may have sent something.
    public void tick(Placements placements) {
        retirees.replaceAll(this::retire);
        if (!searches.lasts(env.monotonicNanos())) dropEnded(placements);
    }

    private Retiree retire(PartitionId id, Retiree known) {
        HostedReplica hosted = replicas.replica(id.code());
        if (hosted == null) return known;
        long heard = hosted.replica().heardCount();
        if (heard != known.heardCount()) {
            return retire(id, new Retiree(known.epoch(), heard, env.monotonicNanos(), false));
        }
        if (known.isDone() && isEmpty(hosted)) return known;
        if (hosted.replica().promised() == known.epoch()) {
            if (!hasMetadataUntil.test(known.sinceNanos())) return known;
            hosted.replica().dismiss(known.epoch());
        }
        retire(hosted, id, known.epoch());
        return new Retiree(known.epoch(), heard, known.sinceNanos(), true);
    }

    private void retire(HostedReplica hosted, PartitionId id, long epoch) {
        replicas.touch(id.code());
        hosted.retire(epoch);
    }

    private static boolean isEmpty(HostedReplica hosted) {
        return hosted.replica().isEmpty() && hosted.storedOffset() == 0;
    }

    /// Drops this node's copies of partitions that no longer exist. The search is repeated, because a leader
    /// that does not know of the partition's end may fill a copy again.
    ///
    /// The metadata no longer names the partition's last epoch, and a node that does not know of the end may still
    /// take it over. An emptied copy must not count towards that node's majority, so the copy promises
    /// [Lineage#END]. That also ends the reign if this node leads.
    public void dropEnded(Placements placements) {
        searches.begin(env.monotonicNanos());
        retirees.keySet().removeIf(placements::hasEnded);
        replicas.forEachReplica((hosted, code) -> {
            var id = PartitionId.of(code);
            if (!placements.hasEnded(id) || isEmpty(hosted)) return;
            retire(hosted, id, Lineage.END);
            searches.end();
        });
    }
}
