package io.quorate.core.control.controller;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Sorted;
import io.quorate.core.identity.NodeId;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// The state of the cluster's nodes, as the controller sees it when it decides.
///
/// @param suspected nodes that the failure detector currently suspects to be dead
/// @param ended those of them whose machines say that their processes are gone
/// @param stopping nodes that have announced that they are about to stop
/// @param reports the newest report on each partition from its leader
/// @param fullDisks the nodes whose disks are full
public record Observations(
        SortedSet<NodeId> suspected,
        SortedSet<NodeId> ended,
        SortedSet<NodeId> stopping,
        SortedMap<PartitionId, PartitionReport> reports,
        SortedMap<NodeId, DiskState> fullDisks) {
    /// Observations in which all disks have room.
    public Observations(
            SortedSet<NodeId> suspected,
            SortedSet<NodeId> ended,
            SortedSet<NodeId> stopping,
            SortedMap<PartitionId, PartitionReport> reports) {
        this(suspected, ended, stopping, reports, Collections.emptySortedMap());
    }

    /// Observations in which no node stops.
    public Observations(
            SortedSet<NodeId> suspected, SortedSet<NodeId> ended, SortedMap<PartitionId, PartitionReport> reports) {
        this(suspected, ended, Collections.emptySortedSet(), reports);
    }

    /// Observations in which no node stops or has ended.
    public Observations(SortedSet<NodeId> suspected, SortedMap<PartitionId, PartitionReport> reports) {
        this(suspected, Collections.emptySortedSet(), reports);
    }

    public Observations {
        ended = Collections.unmodifiableSortedSet(new TreeSet<>(ended));
        stopping = Collections.unmodifiableSortedSet(new TreeSet<>(stopping));
        suspected = Collections.unmodifiableSortedSet(new TreeSet<>(suspected));
        fullDisks = Sorted.copyOf(fullDisks);
        reports = Sorted.copyOf(reports);
    }

    /// The report of an epoch's leader; empty if the newest report is of another epoch.
    Optional<PartitionReport> of(PartitionId partition, long epoch) {
        return Optional.ofNullable(reports.get(partition)).filter(report -> report.epoch() == epoch);
    }
}
