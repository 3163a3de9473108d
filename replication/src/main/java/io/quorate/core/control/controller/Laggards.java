package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The replicas and learners that their leaders have long reported as behind, such as one that receives a snapshot.
///
/// A new leader fetches all that it lacks before it serves, so a failover to such a replica would stall. The knowledge
/// outlasts the leader's reports, which end just when a failover needs them. Such a learner has a long copy to lose.
final class Laggards {
    /// The first and the last of the consecutive reports in which a living replica was behind.
    ///
    /// @param silentNanos the time between them in which its node was suspected
    private record Lag(long firstNanos, long lastNanos, long silentNanos) {
        Lag until(long now, boolean isSilent) {
            return new Lag(firstNanos, now, silentNanos + (isSilent ? now - lastNanos : 0));
        }
    }

    /// A node that pauses now and then is silent for less than one of so many parts of the time.
    private static final int SILENT_PARTS = 10;

    private final Map<PartitionId, Map<NodeId, Lag>> lags = new TreeMap<>();

    void observe(long now, Metadata metadata, Observations seen) {
        lags.keySet()
                .removeIf(partition -> metadata.placements().find(partition).isEmpty());
        metadata.placements()
                .forEach((partition, state) -> seen.of(partition, state.epoch())
                        .filter(PartitionReport::isServing)
                        .ifPresent(report -> note(now, partition, state, report, seen)));
    }

    private void note(
            long now, PartitionId partition, PartitionState state, PartitionReport report, Observations seen) {
        Map<NodeId, Lag> before = lags.remove(partition);
        List<NodeId> watched = new ArrayList<>(state.current().nodes());
        state.learner().ifPresent(watched::add);
        for (NodeId node : watched) {
            boolean leads =
                    state.leader().filter(its -> its.node().equals(node)).isPresent();
            if (leads || report.caughtUp().contains(node)) continue;
            Lag lag = before == null ? null : before.get(node);
            // A silent node may be behind by little. That shows once it is back.
            boolean isSilent = seen.suspected().contains(node);
            if (lag == null && isSilent) continue;
            lags.computeIfAbsent(partition, _ -> new TreeMap<>())
                    .put(node, lag == null ? new Lag(now, now, 0) : lag.until(now, isSilent));
        }
    }

    /// Takes the place of an observation that equals the last one.
    void observeSame(long now) {
        lags.values().forEach(nodes -> nodes.replaceAll((_, lag) -> lag.until(now, false)));
    }

    /// True if a replica was behind in the last report, and had been so for some time.
    boolean isBehind(PartitionId partition, NodeId node, long nanos) {
        Lag lag = find(partition, node);
        return lag != null && lag.lastNanos() - lag.firstNanos() >= nanos;
    }

    /// True if a replica has been silent for more than some time plus a tenth of its lag, as one that keeps crashing.
    boolean isOftenSilent(PartitionId partition, NodeId node, long nanos) {
        Lag lag = find(partition, node);
        return lag != null && lag.silentNanos() > nanos + (lag.lastNanos() - lag.firstNanos()) / SILENT_PARTS;
    }

    private @Nullable Lag find(PartitionId partition, NodeId node) {
        Map<NodeId, Lag> nodes = lags.get(partition);
        return nodes == null ? null : nodes.get(node);
    }
}
