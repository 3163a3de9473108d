package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.table.Division;

/// The rules by which the metadata take a change of gathered keys, or of the stage of a placement.
final class LayoutChanges {
    private LayoutChanges() {}

    static Placements changed(Metadata now, Change.OfLayout change) {
        Placements all = now.placements();
        return switch (change) {
            case Change.GatherModeSet set -> all.with(set.mode());
            case Change.Gathered gathered -> all.with(begun(byHash(all, gathered.placement()), gathered, now.tables()));
            case Change.PlacementSpread spread -> {
                Placement placement = byHash(all, spread.placement());
                unless(placement.spans().spreading().compareTo(spread.reason()) < 0, "the placement is spread already");
                yield all.with(placement.with(placement.spans().with(spread.reason())));
            }
        };
    }

    private static Placement byHash(Placements all, int id) {
        Placement placement = all.byId().get(id);
        if (placement == null || placement.of().division() != Division.HASH)
            throw new RefusedException("there is no placement by hash " + id);
        return placement;
    }

    /// No key changes its owner yet, so other moves stay possible.
    private static Placement begun(Placement placement, Change.Gathered change, Tables tables) {
        Spans spans = placement.spans();
        GatheredKeys keys = spans.gathered();
        PrefixSet wanted = change.prefixes();
        unless(keys.version() == change.version() && !keys.isChanging(), "other keys are being gathered or released");
        unless(tables.isSteady(placement.of()), "a table of these partitions is being created, altered or dropped");
        unless(wanted.origins().size() <= PrefixSet.COUNT_MAX, "there would be too many prefixes");
        unless(wanted.covers(keys.next()) || keys.next().covers(wanted), "one change cannot both gather and release");
        return placement.with(spans.with(keys.changingTo(wanted), spans.common()));
    }

    /// The placements after a step of that change. The first step makes its target the common partition, and the last
    /// release leaves that without keys.
    static Placements moved(Placements all, Move move) {
        Placement placement = byHash(all, move.source().partition().placement());
        Spans spans = placement.spans();
        GatheredKeys keys = spans.gathered();
        unless(keys.isChanging() && move.span().firstSlot() == keys.reachedSlot(), "these slots are not the next");
        PartitionId common = (keys.isGrowing() ? move.target() : move.source()).partition();
        PartitionId other = (keys.isGrowing() ? move.source() : move.target()).partition();
        Spans.Owner owner = spans.ownerOf(keys.reachedSlot(), "");
        unless(
                owner.number() == other.number()
                        && move.span().endSlot() <= owner.span().endSlot(),
                other + " does not own these slots");
        unless(
                spans.common() == Spans.NO_COMMON ? all.spanOf(common).isEmpty() : all.isCommon(common),
                common + " is not the common partition");
        GatheredKeys after = keys.reaching(move.span().endSlot());
        return all.with(placement.with(spans.with(after, after.isEmpty() ? Spans.NO_COMMON : common.number())));
    }

    /// The placements after all gathered keys have moved to a partition that had none.
    static Placements handedOn(Placements all, Move move) {
        PartitionId target = move.target().partition();
        unless(move.span().equals(KeySpan.ALL) && all.spanOf(target).isEmpty(), "a common partition does not split");
        Placement placement = byHash(all, target.placement());
        return all.with(placement.with(placement.spans().with(placement.spans().gathered(), target.number())));
    }
}
