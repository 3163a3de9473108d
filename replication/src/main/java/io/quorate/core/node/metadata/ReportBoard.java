package io.quorate.core.node.metadata;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.transport.ControlMessage;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The newest report on each partition that a controller has received from its leader.
final class ReportBoard {
    /// Order of a shard's messages. The index of the metadata that the shard knew dates all its reports, because each
    /// message contains everything that has changed.
    private record Stamp(long start, long number, long metadataIndex) {
        boolean isAfter(Stamp other) {
            return start != other.start ? start > other.start : number > other.number;
        }
    }

    private record Report(ShardId from, PartitionReport report) {}

    private static final Stamp NONE = new Stamp(0, 0, 0);

    private final Map<ShardId, Stamp> stamps = new TreeMap<>();
    private final SortedMap<PartitionId, Report> reports = new TreeMap<>();
    /// Start number of each node's newest process that has announced its stop.
    private final Map<NodeId, Long> stopping = new TreeMap<>();

    /// Takes a report, unless a newer one has arrived before.
    void take(ShardId from, ControlMessage.Reported reported) {
        if (reported.isStopping()) stopping.merge(from.node(), reported.start(), Math::max);
        var stamp = new Stamp(reported.start(), reported.number(), reported.metadataIndex());
        if (!stamp.isAfter(stamps.getOrDefault(from, NONE))) return;
        stamps.put(from, stamp);
        reported.reports().forEach((partition, report) -> {
            Report known = reports.get(partition);
            if (known == null || known.report().epoch() <= report.epoch()) {
                reports.put(partition, new Report(from, report));
            }
        });
    }

    /// The nodes whose running process has announced its stop.
    SortedSet<NodeId> stopping(Members members) {
        SortedSet<NodeId> nodes = new TreeSet<>();
        stopping.forEach((node, start) -> {
            if (members.isRunning(new ProcessId(node, start))) nodes.add(node);
        });
        return nodes;
    }

    /// All reports except for those of some nodes. A learner has not caught up as long as its leader may mean an
    /// earlier copy on the same node.
    SortedMap<PartitionId, PartitionReport> reportsBut(Set<NodeId> ofThese, Learners learners) {
        SortedMap<PartitionId, PartitionReport> others = new TreeMap<>();
        reports.forEach((partition, report) -> {
            if (!ofThese.contains(report.from().node())) others.put(partition, current(partition, report, learners));
        });
        return others;
    }

    private PartitionReport current(PartitionId partition, Report its, Learners learners) {
        long metadataIndex = stamps.getOrDefault(its.from(), NONE).metadataIndex();
        return learners.unknownTo(partition, metadataIndex)
                .map(learner -> without(learner, its.report()))
                .orElse(its.report());
    }

    private static PartitionReport without(NodeId learner, PartitionReport report) {
        SortedSet<NodeId> caughtUp = new TreeSet<>(report.caughtUp());
        caughtUp.remove(learner);
        return new PartitionReport(report.epoch(), report.isServing(), caughtUp, report.successor());
    }
}
