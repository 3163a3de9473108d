package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Comparator;

/// Names a partition of the cluster: the unit of replication and of leadership.
///
/// @param placement number of its placement in the metadata, from 1; 0 for `system`
/// @param number 0 to the number of partitions - 1
public record PartitionId(int placement, int number) implements Comparable<PartitionId> {
    /// The partition of the control plane, which gives epochs to all others.
    public static final PartitionId SYSTEM = new PartitionId(0, 0);

    /// Highest number of a placement. [#code()] thereby fits into the 31 bits that the commit log and the store
    /// provide, and leaves them some numbers for other uses.
    static final int PLACEMENT_MAX = Integer.MAX_VALUE / HashSlot.COUNT - 1;

    /// Stands for the epoch in a partition without a leader.
    public static final long LEADERLESS_EPOCH = 1;

    /// Lowest number of a placement without leaders. The number alone tells the kind: records and messages of a
    /// partition may arrive before the metadata that describes it.
    public static final int LEADERLESS_MIN = 8_192;

    /// Lowest number of a placement with leaders whose only partition has all slots.
    static final int WHOLE_MIN = LEADERLESS_MIN / 2;

    /// Lowest number of the placement of a range table.
    static final int RANGED_MIN = 65_536;

    private static final Comparator<PartitionId> ORDER =
            Comparator.comparingInt(PartitionId::placement).thenComparingInt(PartitionId::number);

    public PartitionId {
        if (placement < 0 || placement > PLACEMENT_MAX || number < 0 || number >= HashSlot.COUNT) {
            throw new IllegalArgumentException("partition " + placement + "/" + number);
        }
    }

    /// True for a partition without a leader.
    public boolean isLeaderless() {
        return LEADERLESS_MIN <= placement && placement < RANGED_MIN;
    }

    /// True for a partition of a range table.
    public boolean isRanged() {
        return placement >= RANGED_MIN;
    }

    /// True for a partition that has all slots, whatever the number of partitions of other placements.
    public boolean isWhole() {
        return WHOLE_MIN <= placement && placement < LEADERLESS_MIN;
    }

    /// The division of the slots among this partition and the others of its placement, before any of them splits.
    ///
    /// @param usual that of the cluster
    public Partitioning among(Partitioning usual) {
        return isWhole() || isRanged() ? Partitioning.WHOLE : usual;
    }

    /// The partition as a single number, as the commit log stores it.
    public int code() {
        return placement * HashSlot.COUNT + number;
    }

    /// The partition with this [#code()].
    public static PartitionId of(int code) {
        return new PartitionId(Math.floorDiv(code, HashSlot.COUNT), Math.floorMod(code, HashSlot.COUNT));
    }

    public void encode(ByteSink sink) {
        sink.putVarint(code());
    }

    public static PartitionId decode(ByteSource source) {
        return of(Fields.smallNumber(source));
    }

    @Override
    public int compareTo(PartitionId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return placement + "/" + number;
    }
}
