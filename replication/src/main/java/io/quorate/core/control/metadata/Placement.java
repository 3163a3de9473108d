package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Division;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The partitions that all log tables of one placement class share.
///
/// @param id number of the placement, never reused: partitions of a class that is needed again must not meet old
///     promises
/// @param of the placement class
/// @param partitions states of the partitions, by number
/// @param spans the keys that each of them owns
public record Placement(int id, PlacementClass of, List<PartitionState> partitions, Spans spans) {
    /// Smallest encoding of a partition.
    private static final int PARTITION_BYTES_MIN = 15;

    public Placement {
        partitions = List.copyOf(partitions);
        if (partitions.size() != spans.shares().size()) throw new IllegalArgumentException("spans of other partitions");
    }

    /// A placement whose partitions have never split.
    public Placement(int id, PlacementClass of, List<PartitionState> partitions) {
        this(id, of, partitions, Spans.equal(partitions.size()));
    }

    /// Number of partitions with which the placement of a class begins.
    ///
    /// @param usual that of the cluster
    public static int bornCount(PlacementClass of, Partitioning usual) {
        return of.division() == Division.HASH ? usual.count() : of.buckets();
    }

    public Placement with(int number, PartitionState state) {
        var changed = new ArrayList<>(partitions);
        changed.set(number, state);
        return new Placement(id, of, changed, spans);
    }

    public Placement with(int number, Spans.Share share) {
        return with(spans.with(number, share));
    }

    Placement with(Spans changed) {
        return new Placement(id, of, partitions, changed);
    }

    /// The reason why a partition is too large, if this placement has begun whole; empty if it is not.
    public Optional<Spreading> whyTooLarge(KeySpan span, LoadReport.Led figures, Members members, Rules rules) {
        long weight = figures.weight();
        if (weight <= rules.size(Spreading.SHARED_WEIGHT)) return Optional.empty();
        if (weight > rules.size(Spreading.LARGE_WEIGHT)) return Optional.of(Spreading.BY_SIZE);
        return Optional.of(Spreading.FOR_NODES)
                .filter(_ -> members.takingPart().size() > of.n()
                        && span.slotCount() * members.shareCount() > HashSlot.COUNT);
    }

    /// The same placement with one more partition, which owns nothing yet.
    public Placement with(PartitionState born, List<NodeId> pins) {
        var more = new ArrayList<>(partitions);
        more.add(born);
        return new Placement(
                id,
                of,
                more,
                spans.with(partitions.size(), Spans.Share.of(Optional.empty()).pinnedTo(pins)));
    }

    void encode(ByteSink sink) {
        sink.putVarint(id);
        Table.encode(of, sink);
        Fields.put(sink, partitions, PartitionState::encode);
        spans.encode(sink);
    }

    static Placement decode(ByteSource source, int level) {
        int id = Fields.smallNumber(source);
        PlacementClass of = Table.decodePlacement(source);
        List<PartitionState> partitions = Fields.list(source, PARTITION_BYTES_MIN, PartitionState::decode);
        return new Placement(
                id,
                of,
                partitions,
                level >= FormerLevels.MOVES ? Spans.decode(source, level) : Spans.equal(partitions.size()));
    }
}
