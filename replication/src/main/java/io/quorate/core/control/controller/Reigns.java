package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.ReplicaSet;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Tracks how long each partition's newest epoch has not been serving, as seen by one controller.
final class Reigns {
    /// @param servedNanos when the epoch was first seen, or last seen to serve
    /// @param isServing whether it served at the last observation
    /// @param failedCount number of consecutive earlier epochs that were never seen to serve
    private record Reign(long epoch, long servedNanos, boolean isServing, boolean hasServed, int failedCount) {
        /// Excludes time in which no leader could have served.
        Reign waited(long nanos) {
            return new Reign(epoch, servedNanos + nanos, isServing, hasServed, failedCount);
        }

        /// Includes the time up to which nothing has changed.
        Reign unchangedUntil(long nanos) {
            return isServing ? new Reign(epoch, nanos, true, true, failedCount) : this;
        }
    }

    /// The time limit doubles with each epoch that never served, up to this many times. A partition that no node
    /// can serve, such as one whose links are cut, therefore does not change leaders all the time.
    private static final int DOUBLINGS_MAX = 5;

    private final Map<PartitionId, Reign> reigns = new TreeMap<>();
    private long observedNanos;

    /// @param trust tells which nodes are alive: a leader without a majority is not to blame
    void observe(long now, Metadata metadata, Observations seen, Trust trust) {
        long last = observedNanos;
        long elapsed = now - last;
        observedNanos = now;
        reigns.keySet()
                .removeIf(partition -> metadata.placements().find(partition).isEmpty());
        metadata.placements().forEach((partition, state) -> {
            if (state.leader().isEmpty()) return;
            Reign before = reigns.get(partition);
            if (before != null) before = before.unchangedUntil(last);
            if (before != null && !hasLivingMajority(state.current(), trust)) before = before.waited(elapsed);
            boolean isServing = seen.of(partition, state.epoch())
                    .filter(PartitionReport::isServing)
                    .isPresent();
            reigns.put(partition, next(before, state.epoch(), isServing, now));
        });
    }

    /// Takes the place of an observation that equals the last one, with all nodes alive.
    void observeSame(long now) {
        observedNanos = now;
    }

    private static boolean hasLivingMajority(ReplicaSet set, Trust trust) {
        return set.nodes().stream().filter(node -> !trust.isFailed(node)).count() >= set.majority();
    }

    private static Reign next(@Nullable Reign before, long epoch, boolean isServing, long now) {
        if (before == null) return new Reign(epoch, now, isServing, isServing, 0);
        if (before.epoch() != epoch) {
            int failed = before.hasServed() ? 0 : before.failedCount() + 1;
            return new Reign(epoch, now, isServing, isServing, failed);
        }
        long served = isServing ? now : before.servedNanos();
        return new Reign(epoch, served, isServing, before.hasServed() || isServing, before.failedCount());
    }

    /// True if the newest epoch has not been serving for longer than a takeover may take.
    boolean isStalled(PartitionId partition, long now, long takeOverNanos) {
        Reign reign = reigns.get(partition);
        if (reign == null) return false;
        return now - reign.servedNanos() >= takeOverNanos << Math.min(DOUBLINGS_MAX, reign.failedCount());
    }
}
