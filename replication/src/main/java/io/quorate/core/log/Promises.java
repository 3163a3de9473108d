package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// All promises of one shard, and a count of their changes, by which one number answers for all partitions.
///
/// A promise outlives its replica: none is ever removed, so a node also confirms reads for replicas that it no longer
/// has.
final class Promises {
    /// A partition's promise.
    ///
    /// @param changedAt the count after the promise's last change
    /// @param leader leader of the promised epoch; null while it is unknown
    /// @param isGivenUp whether that leader has given up its leases in this epoch
    private record Kept(
            long epoch, long changedAt, @Nullable NodeId leader, boolean isGivenUp) {
        Kept(long epoch, long changedAt) {
            this(epoch, changedAt, null, false);
        }
    }

    private final long start;
    private final Grants grants;
    private final Rules rules;
    private final PartitionTable<Kept> kept = new PartitionTable<>();
    /// Partitions by the count at which their promises last changed.
    private final NavigableMap<Long, Integer> byChange = new TreeMap<>();

    private long count;

    /// @param start start number of this process, to which the count belongs
    Promises(long start, Grants grants, Rules rules) {
        this.start = start;
        this.grants = grants;
        this.rules = rules;
    }

    /// Restores a promise from an earlier run of the process.
    void recovered(int partition, long epoch) {
        kept.put(partition, new Kept(epoch, count));
    }

    /// True if a replica may promise a newer epoch now; false while a lease is in force.
    ///
    /// @param to the node that asks for the promise
    boolean isFree(int partition, NodeId to) {
        Kept promise = kept.get(partition);
        return grants.isFree(promise == null || promise.isGivenUp() ? null : promise.leader(), to);
    }

    /// Learns which node leads in a promised epoch.
    void follows(int partition, NodeId leader) {
        Kept promise = kept.get(partition);
        if (promise == null || leader.equals(promise.leader())) return;
        kept.put(partition, new Kept(promise.epoch(), promise.changedAt(), leader, false));
    }

    /// Learns that the leader of a promised epoch relies on no lease in it any more.
    void givenUp(int partition, NodeId leader) {
        Kept promise = kept.get(partition);
        if (promise == null || !leader.equals(promise.leader())) return;
        kept.put(partition, new Kept(promise.epoch(), promise.changedAt(), leader, true));
    }

    /// Records a newer promise. The promise takes effect at once, so the count changes at once too, before any
    /// answer leaves.
    void changed(int partition, long epoch) {
        if (rules.hold(Rule.COUNT_MOVES_WITH_PROMISE)) {
            Kept before = kept.get(partition);
            if (before != null) byChange.remove(before.changedAt(), partition);
            byChange.put(++count, partition);
        }
        kept.put(partition, new Kept(epoch, count));
    }

    ShardMessage.Confirmed answer(NodeId asker, ShardMessage.Confirm question) {
        var told = new TreeSet<>(question.partitions());
        boolean isOwnCount = question.since().start() == start || !rules.hold(Rule.COUNT_BELONGS_TO_PROCESS);
        if (isOwnCount && question.since().value() < count) {
            told.addAll(byChange.tailMap(question.since().value(), false).values());
        }
        List<ShardMessage.Held> promises = new ArrayList<>(told.size());
        for (int partition : told) {
            Kept promise = kept.get(partition);
            boolean isYours = promise != null && asker.equals(promise.leader()) && !promise.isGivenUp();
            promises.add(new ShardMessage.Held(partition, promise == null ? 0 : promise.epoch(), isYours));
        }
        var now = new ShardMessage.Count(start, count);
        long leaseNanos = grants.grant(asker, question.leaseNanos());
        return new ShardMessage.Confirmed(question.start(), question.number(), now, promises, leaseNanos);
    }

    @Override
    public String toString() {
        return "count " + count + " " + kept + " " + grants;
    }
}
