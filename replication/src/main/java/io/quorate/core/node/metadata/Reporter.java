package io.quorate.core.node.metadata;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.node.host.HostedReplica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Builds the reports on the partitions that this process leads.
public final class Reporter {
    /// Reports on all partitions that this process leads.
    ///
    /// @param metadataIndex index of the metadata that this node knew when the reports were made
    /// @param hasLearner whether one of the partitions has a learner
    record Reports(SortedMap<PartitionId, PartitionReport> byPartition, long metadataIndex, boolean hasLearner) {}

    /// Commit offset of a reign, and when it last changed.
    private record Progress(long epoch, long committed, long sinceNanos) {}

    private final long stuckAfterNanos;
    private final Map<PartitionId, Progress> progress = new TreeMap<>();

    public Reporter(NodeConfig config) {
        stuckAfterNanos = config.stuckAfter().toNanos();
    }

    public Reports reports(long nowNanos, long metadataIndex, Map<PartitionId, HostedReplica> partitions) {
        SortedMap<PartitionId, PartitionReport> reports = new TreeMap<>();
        boolean hasLearner = false;
        for (Map.Entry<PartitionId, HostedReplica> each : partitions.entrySet()) {
            PartitionId id = each.getKey();
            Reign reign = each.getValue().replica().reign();
            if (reign == null) {
                progress.remove(id);
                continue;
            }
            reports.put(id, report(nowNanos, id, each.getValue(), reign));
            hasLearner |= !reign.assignment().learners().isEmpty();
        }
        return new Reports(reports, metadataIndex, hasLearner);
    }

    private PartitionReport report(long nowNanos, PartitionId id, HostedReplica partition, Reign reign) {
        boolean isServing = reign.isServing() && !isStuck(nowNanos, id, partition.replica(), reign);
        return new PartitionReport(reign.epoch(), isServing, caughtUp(reign), partition.successor());
    }

    /// True if entries have waited to be committed for too long, without any progress.
    private boolean isStuck(long nowNanos, PartitionId id, Replica replica, Reign reign) {
        long committed = replica.log().committed();
        boolean isWaiting = committed < replica.log().end().offset();
        Progress before = progress.get(id);
        boolean isStanding = before != null && before.epoch() == reign.epoch() && before.committed() == committed;
        if (before != null && isStanding && isWaiting) return nowNanos - before.sinceNanos() >= stuckAfterNanos;
        progress.put(id, new Progress(reign.epoch(), committed, nowNanos));
        return false;
    }

    private static SortedSet<NodeId> caughtUp(Reign reign) {
        Collection<NodeId> replicas = reign.assignment().replicas();
        List<NodeId> all = new ArrayList<>(replicas);
        all.addAll(reign.assignment().learners());
        SortedSet<NodeId> caughtUp = new TreeSet<>();
        for (NodeId node : all) if (reign.isCaughtUp(node) || reign.keepsUp(node)) caughtUp.add(node);
        return caughtUp;
    }
}
