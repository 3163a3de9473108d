package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rules;
import java.util.Optional;

/// The rules by which the metadata take a change of spans. Each method refuses, or returns the changed part.
final class SpanChanges {
    private SpanChanges() {}

    static Placements added(Metadata now, Change.PartitionAdded added) {
        Placement placement = now.placements().byId().get(added.partition().placement());
        if (placement == null || placement.of().isWhole() || !now.tables().isSteady(placement.of())) {
            throw new RefusedException("the placement of " + added.partition() + " does not split now");
        }
        unless(
                added.partition().number() == placement.partitions().size(),
                added.partition() + " is not the next partition");
        unless(added.replicas().size() <= placement.of().n(), "the replica set " + added.replicas() + " is too large");
        added.replicas().nodes().forEach(now.members()::unlessTakesPart);
        return now.placements()
                .with(placement.with(PartitionState.born(now.index() + 1, added.replicas()), added.pins()));
    }

    static Placements givenUp(Metadata now, Change.MoveGivenUp givenUp) {
        unless(now.placements().spanVersion(givenUp.partition()) == givenUp.version(), "the move has ended");
        return now.placements().reshared(givenUp.partition(), share -> share.at(now.index() + 1, 0));
    }

    /// The placements after a move: both partitions have a new version and, unless a table relocates, new spans.
    static Placements moved(Metadata now, Move move, Rules rules) {
        unless(move.isPossible(now, rules), "a partition or a table has changed since the move began");
        PartitionId source = move.source().partition();
        PartitionId target = move.target().partition();
        Placements placements = now.placements()
                .reshared(source, share -> share.at(now.index() + 1, move.id()))
                .reshared(target, share -> share.at(now.index() + 1, move.id()));
        if (move.isRelocation()) return placements;
        unless(
                source.placement() == target.placement() && !source.equals(target),
                "a split or a merge stays in its placement");
        if (move.isOfGathering()) return LayoutChanges.moved(placements, move);
        if (placements.isCommon(source)) return LayoutChanges.handedOn(placements, move);
        KeySpan had = placements.spanOf(source).orElseThrow(() -> new RefusedException(source + " owns nothing"));
        Optional<KeySpan> rest = had.without(move.span());
        unless(rest.isPresent() || had.equals(move.span()), "the keys are no end of the span of " + source);
        KeySpan gained = placements
                .spanOf(target)
                .map(its -> its.with(move.span())
                        .orElseThrow(() -> new RefusedException("the keys do not adjoin " + target)))
                .orElse(move.span());
        // The time of a bound goes with the partition that begins there.
        long kept = placements.shareOf(source).orElseThrow().keptUntilMillis();
        boolean isLower = KeySpan.ORDER.compare(had, move.span()) == 0;
        return placements
                .reshared(source, share -> share.owning(rest, isLower ? move.keptUntilMillis() : kept))
                .reshared(
                        target,
                        share -> share.owning(
                                Optional.of(gained),
                                share.span().isPresent()
                                        ? share.keptUntilMillis()
                                        : isLower ? kept : move.keptUntilMillis()));
    }

    /// The tables after a move.
    static Tables movedTables(Metadata now, Move move) {
        if (!move.isRelocation()) return now.tables();
        PartitionId source = move.source().partition();
        TableEntry entry = now.tables()
                .find(move.table())
                .filter(TableEntry::isRelocating)
                .orElseThrow(() -> new RefusedException("table " + move.table() + " does not relocate"));
        boolean areGathered = now.placements().isCommon(move.target().partition());
        Optional<TableEntry.Rest> rest = entry.restOf(source, now.placements());
        unless(
                rest.filter(its -> its.areGathered() == areGathered
                                && its.span().firstSlot() == move.span().firstSlot())
                        .isPresent(),
                "these slots are not the next of " + source);
        return now.tables().with(entry.with(source.number(), move.span().endSlot(), areGathered));
    }
}
