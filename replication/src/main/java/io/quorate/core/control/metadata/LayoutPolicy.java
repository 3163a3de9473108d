package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.table.Division;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Spreading;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The settings of a cluster for its placements by hash.
///
/// @param initialCount number of partitions with which they begin; 0 for that of the cluster
/// @param beginsWhole whether they begin as [Spreading#WHOLE]
public record LayoutPolicy(int initialCount, boolean beginsWhole, GatherMode gather) {
    /// The policy of older releases.
    public static final LayoutPolicy SPREAD = new LayoutPolicy(0, false, GatherMode.MANUAL);

    /// The policy of a new cluster without settings.
    public static final LayoutPolicy USUAL = new LayoutPolicy(1, true, GatherMode.AUTO);

    /// The policy of older releases with `initial-partitions`.
    public static LayoutPolicy spreadOver(int count) {
        return new LayoutPolicy(count, false, GatherMode.MANUAL);
    }

    public LayoutPolicy with(GatherMode mode) {
        return new LayoutPolicy(initialCount, beginsWhole, mode);
    }

    /// The stage in which the placement of a class begins.
    Spreading firstOf(PlacementClass placement) {
        return beginsWhole && placement.division() == Division.HASH ? Spreading.WHOLE : Spreading.FROM_BIRTH;
    }

    /// True if the `LayoutPlanner` may have something to decide.
    public boolean needsSamples() {
        return beginsWhole || gather == GatherMode.AUTO;
    }

    void encode(ByteSink sink) {
        sink.putVarint(initialCount);
        sink.putByte(beginsWhole ? 1 : 0);
        sink.putText(gather.name());
    }

    static LayoutPolicy decode(ByteSource source, int level) {
        int count = level < FormerLevels.MOVES ? 0 : Fields.smallNumber(source);
        return level < FormerLevels.GATHERING
                ? spreadOver(count)
                : new LayoutPolicy(count, Fields.flag(source), source.getOneOf(GatherMode.values()));
    }
}
