package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.move.Planner.Plan;
import io.quorate.core.shard.move.Planner.Reason;
import io.quorate.core.table.Spread;
import java.util.Optional;

/// The next move of a task that takes several: a table's relocation, a change of the gathered keys, or a large split.
/// Each has about [Spread#USUAL_SPLIT_BYTES] at most, which bounds its memory and the work that a failure costs.
///
/// @param span that of the partition
record Steps(Lead lead, Placement placement, KeySpan span) {
    Optional<Plan> relocation() {
        Placements all = lead.metadata().placements();
        for (TableEntry entry : lead.node.map().underWay(lead.partition.number())) {
            Optional<Plan> plan = entry.restOf(lead.id, all)
                    .flatMap(rest -> all.of(entry.table().placement()).map(target -> relocation(entry, rest, target)));
            if (plan.isPresent()) return plan;
        }
        return Optional.empty();
    }

    private Plan relocation(TableEntry entry, TableEntry.Rest rest, Placement target) {
        Spans.Owner owner = rest.areGathered()
                ? target.spans().ownersWithCommon().getLast()
                : target.spans().ownerOf(rest.span().firstSlot(), "");
        long slotBytes = Math.max(1, lead.gauge.bytes() / (lead.id.isRanged() ? rest.span() : span).slotCount());
        KeySpan step = front(rest.span(), owner.span().endSlot(), slotBytes);
        return new Plan(
                Reason.ALTER,
                step,
                Optional.of(new PartitionId(target.id(), owner.number())),
                entry.table().name(),
                slotBytes * step.slotCount());
    }

    /// Empty unless it is this partition's turn.
    Optional<Plan> gathering() {
        Spans spans = placement.spans();
        GatheredKeys keys = spans.gathered();
        if (!keys.isChanging()) return Optional.empty();
        Spans.Owner owner = spans.ownerOf(keys.reachedSlot(), "");
        boolean grows = keys.isGrowing();
        if (lead.id.number() != (grows ? owner.number() : spans.common())) return Optional.empty();
        KeySpan rest = span.inSlots(keys.reachedSlot(), span.endSlot());
        long slotBytes = lead.gauge.bytesOf(key -> keys.next().hasKey(key) == grows) / rest.slotCount();
        int endSlot = keys.reachedSlot() + lead.rules.limit(HashSlot.COUNT, HashSlot.COUNT / 8);
        // A step reads all keys of its slots, however few it sends. A read counts as half as much.
        long slotWork = Math.max(slotBytes, lead.gauge.bytes() / span.slotCount() / 2);
        KeySpan step = front(rest, Math.min(endSlot, owner.span().endSlot()), slotWork);
        Optional<PartitionId> target = Optional.of(grows ? spans.common() : owner.number())
                .filter(number -> number != Spans.NO_COMMON)
                .map(number -> new PartitionId(placement.id(), number));
        return Optional.of(new Plan(
                grows ? Reason.GATHER : Reason.RELEASE,
                step,
                target,
                Move.GATHERING,
                slotBytes * step.slotCount(),
                EmptyPartitions.Leader.THIS_NODE));
    }

    /// The outermost slots of a split.
    Plan firstOf(Plan split) {
        KeySpan all = split.span();
        int count = front(all, all.endSlot(), split.bytes() / all.slotCount()).slotCount();
        int first = all.firstSlot() == span.firstSlot() ? all.firstSlot() : all.endSlot() - count;
        return new Plan(
                split.reason(),
                all.inSlots(first, first + count),
                split.target(),
                "",
                split.bytes() * count / all.slotCount(),
                split.leader());
    }

    /// True if a split has begun, and its rest still lies between the two partitions.
    boolean canGoOn(Plan rest) {
        return span.without(rest.span()).isPresent()
                && rest.target()
                        .flatMap(lead.metadata().placements()::spanOf)
                        .flatMap(rest.span()::with)
                        .isPresent();
    }

    private KeySpan front(KeySpan rest, int endSlot, long slotBytes) {
        int count = Math.clamp(lead.rules.size(Spread.USUAL_SPLIT_BYTES) / Math.max(1, slotBytes), 1, rest.slotCount());
        return rest.inSlots(rest.firstSlot(), Math.min(rest.firstSlot() + count, endSlot));
    }
}
