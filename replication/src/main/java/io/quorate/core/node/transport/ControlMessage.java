package io.quorate.core.node.transport;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.TableFigures;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Messages between nodes about the cluster. Each may be lost, repeated, late and out of order.
public sealed interface ControlMessage {
    /// Proposes a change to the leader of `system`, as far as the sender knows it. Sent again until the metadata
    /// shows that the change was made, or that it is no longer needed.
    ///
    /// @param isPassedOn whether a node that does not lead has passed it on; that happens only once
    /// @param seen for a change of a member's state, and for a partition's report on a table, the index of the
    ///     proposer's metadata: a late proposal must not undo a later one. Empty for other changes
    record Proposed(Change change, boolean isPassedOn, OptionalLong seen) implements ControlMessage {
        /// The proposal of a node whose metadata has some index.
        public static Proposed of(Change change, long index) {
            boolean isDated = change instanceof Change.Admitted
                    || change instanceof Change.Replaced
                    || change instanceof Change.Leaving
                    || change instanceof Change.Weighed
                    || change instanceof Change.Marked
                    || change instanceof Change.TableClosed
                    || change instanceof Change.RepairTimeSet
                    || change instanceof Change.GatherModeSet
                    || change instanceof Change.PipelineOrderSet;
            return new Proposed(change, false, isDated ? OptionalLong.of(index) : OptionalLong.empty());
        }

        public Proposed passedOn() {
            return new Proposed(change, true, seen);
        }
    }

    /// Reports on the partitions that the sender leads, as far as they have changed since the last acknowledged
    /// report.
    ///
    /// @param start start number of the reporting process
    /// @param epoch epoch in which the receiver is believed to lead `system`
    /// @param number counts the reports of that process
    /// @param metadataIndex index of the metadata that the sender knows: the replica sets and learners that its
    ///     reports are about
    /// @param isStopping whether the process is about to stop
    record Reported(
            long start,
            long epoch,
            long number,
            SortedMap<PartitionId, PartitionReport> reports,
            long metadataIndex,
            boolean isStopping)
            implements ControlMessage {
        public Reported {
            reports = Collections.unmodifiableSortedMap(new TreeMap<>(reports));
        }
    }

    /// Reports to the controller how late the sender has answered lately: see
    /// [io.quorate.core.membership.RecentDelays].
    record Delayed(long nanos) implements ControlMessage {}

    /// Acknowledges a [Reported].
    record Noted(long epoch, long number) implements ControlMessage {}

    /// Asks a leader to prepare another replica to lead in its place, or itself to lead over another replica set.
    /// Sent by the controller.
    ///
    /// @param epoch epoch in which the receiver leads the partition
    record HandOver(PartitionId partition, long epoch, NodeId successor) implements ControlMessage {}

    /// Asks for the ends of the logs that the receiver leads and the sender has copies of.
    ///
    /// @param start start number of the asking process
    /// @param number counts the questions of that process
    /// @param sum checksum of the offsets that the sender has reached in these logs
    record MarksAsked(long start, long number, long sum) implements ControlMessage {}

    /// Answers [MarksAsked], once it is certain that no other node led when the question arrived.
    ///
    /// @param isAsAsked whether the ends match the checksum in the question
    /// @param ends ends of the logs, by the partition's number in the commit log; empty if they match
    record MarksTold(long start, long number, boolean isAsAsked, SortedMap<Integer, Long> ends)
            implements ControlMessage {
        public MarksTold {
            ends = Collections.unmodifiableSortedMap(new TreeMap<>(ends));
        }
    }

    /// Asks which writes of a table the receiver has cut although they may have been acknowledged.
    ///
    /// @param start start number of the asking process
    /// @param number counts the questions of that process
    record LossesAsked(long start, long number, String table) implements ControlMessage {}

    /// Answers [LossesAsked].
    ///
    /// @param unlistedCount number of further lost writes, of any table
    record LossesTold(long start, long number, long unlistedCount, List<LostWrite> writes) implements ControlMessage {}

    /// Asks a replica for the values that it has thrown away.
    ///
    /// @param start start of the asking process
    /// @param number counts the questions of that process
    /// @param from where the last part has ended; empty at the beginning
    record DiscardsAsked(long start, long number, PartitionId partition, Optional<RowKey> from)
            implements ControlMessage {}

    /// Answers [DiscardsAsked].
    record DiscardsTold(long start, long number, PartitionId partition, DiscardPart part) implements ControlMessage {}

    /// Asks a partition's leader which of these entries are in its log. Sent for a removed replica that has dropped
    /// them.
    record EntriesSought(PartitionId partition, SortedSet<Position> entries) implements ControlMessage {
        public EntriesSought {
            entries = Collections.unmodifiableSortedSet(new TreeSet<>(entries));
        }
    }

    /// Answers [EntriesSought]. Entries whose fate is still open are in neither set.
    record EntriesJudged(PartitionId partition, SortedSet<Position> kept, SortedSet<Position> lost)
            implements ControlMessage {
        public EntriesJudged {
            kept = Collections.unmodifiableSortedSet(new TreeSet<>(kept));
            lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
        }
    }

    /// Asks for the figures that the receiver has measured of a table.
    ///
    /// @param start start number of the asking process
    /// @param number counts the questions of that process
    record FiguresAsked(long start, long number, String table) implements ControlMessage {}

    /// Answers [FiguresAsked].
    record FiguresTold(long start, long number, TableFigures figures) implements ControlMessage {}

    /// Asks for a [MetadataKnown] once the receiver knows the metadata of this index.
    record MetadataAwaited(long index) implements ControlMessage {}

    /// Reports the index of the newest metadata that the sender knows.
    record MetadataKnown(long index) implements ControlMessage {}
}
