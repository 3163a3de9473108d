package io.quorate.core.node.metadata;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.transport.ControlMessage;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Keeps the controller informed of the partitions that this process leads. Only changes are reported, and nothing is
/// sent while there are none. While a learner is being filled, newer metadata is a change too: the controller must know
/// that the reports are about this learner, and not about an earlier copy on the same node.
public final class ReportSender {
    private final long start;
    /// The controller, and the epoch in which it leads `system`.
    private @Nullable NodeId controller;

    private long epoch;

    /// Reports that the controller has acknowledged, and the metadata that dates them.
    private final SortedMap<PartitionId, PartitionReport> noted = new TreeMap<>();

    private long notedIndex;

    private SortedMap<PartitionId, PartitionReport> underWay = Collections.emptySortedMap();
    private long underWayIndex;
    private long lastNumber;
    private boolean isStopping;

    /// @param start start number of this process, from 1
    public ReportSender(long start) {
        this.start = start;
        // An acknowledgement names only a number, and may arrive after a restart: each process has its own range.
        lastNumber = (start - 1) << Integer.SIZE;
    }

    /// Notes that this process is about to stop. From now on there is always a report, which says so.
    public void beginStop() {
        isStopping = true;
    }

    /// The next report to send; empty if nothing has changed.
    ///
    /// @param to leader of `system`
    /// @param systemEpoch epoch in which it leads
    /// @param current reports on all partitions that this process leads
    public Optional<ControlMessage.Reported> next(NodeId to, long systemEpoch, Reporter.Reports current) {
        if (!to.equals(controller) || systemEpoch != epoch) {
            controller = to;
            epoch = systemEpoch;
            noted.clear();
            notedIndex = 0;
        }
        noted.keySet().retainAll(current.byPartition().keySet());
        SortedMap<PartitionId, PartitionReport> changed = new TreeMap<>(current.byPartition());
        changed.entrySet().removeIf(report -> report.getValue().equals(noted.get(report.getKey())));
        long index = current.metadataIndex();
        if (changed.isEmpty() && !(current.hasLearner() && index > notedIndex) && !isStopping) return Optional.empty();
        if (!changed.equals(underWay) || current.hasLearner() && index > underWayIndex) {
            underWay = changed;
            underWayIndex = index;
            lastNumber++;
            // Until the new report is acknowledged, the controller may know either state.
            noted.keySet().removeAll(changed.keySet());
        }
        return Optional.of(new ControlMessage.Reported(start, epoch, lastNumber, changed, underWayIndex, isStopping));
    }

    /// Takes the acknowledgement of a report.
    public void noted(ControlMessage.Noted answer) {
        if (answer.epoch() != epoch || answer.number() != lastNumber) return;
        noted.putAll(underWay);
        notedIndex = underWayIndex;
        underWay = Collections.emptySortedMap();
    }
}
