package io.quorate.core.shard.session;

import io.quorate.core.shard.partition.Target;
import org.jspecify.annotations.Nullable;

/// Counts the requests of a connection that other nodes have not answered yet. The session lacks their positions.
///
/// Partitions share the counters, so a count may be too high, which only makes a causal request wait,
/// or sends an eventual read to the leader.
public final class AwayCounts {
    /// Number of counters of each kind: one for each partition of a usual placement.
    private static final int COUNTERS = 64;

    /// For each counter all requests, then those whose positions a failover may cut off, then the writes; null before
    /// the first.
    private int @Nullable [] counts;

    /// Number of commands that are split over several partitions.
    private int splitCount;

    /// @param change 1 when a request is sent, -1 when it is answered
    public void add(Target target, int change) {
        if (counts == null) counts = new int[3 * COUNTERS];
        int counter = Math.floorMod(target.number(), COUNTERS);
        counts[counter] += change;
        if (target.demand().isEarly()) counts[COUNTERS + counter] += change;
        if (target.mayWrite()) counts[2 * COUNTERS + counter] += change;
    }

    /// True if a write may be on its way to the leader of a partition.
    public boolean hasWrites(int partition) {
        return counts != null && counts[2 * COUNTERS + Math.floorMod(partition, COUNTERS)] > 0;
    }

    /// @param change 1 when a split command begins, -1 when it is answered
    public void addSplit(int change) {
        splitCount += change;
    }

    /// True if a causal request needs the position of a request that is away. A write follows those to the leader
    /// anyway, and needs only positions that may be cut off.
    boolean holdUp(Target target) {
        if (splitCount > 0) return true;
        int counter = Math.floorMod(target.number(), COUNTERS);
        return counts != null && counts[target.mayWrite() ? COUNTERS + counter : counter] > 0;
    }
}
