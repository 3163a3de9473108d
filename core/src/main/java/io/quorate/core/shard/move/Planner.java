package io.quorate.core.shard.move;

import io.quorate.core.control.Metadata;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.Placement;
import io.quorate.core.control.Spans;
import io.quorate.core.control.TableEntry;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.load.Gauge;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Spread;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides which keys leave a partition next: those of a table that relocates, a part that is split off, or all.
final class Planner {
    /// A move that is due.
    ///
    /// @param target empty for a split, which takes any partition without keys
    /// @param table as of [Move#table]
    /// @param staysHere whether this node should lead the new partition, too
    record Plan(
            Reason reason, KeySpan span, Optional<PartitionId> target, String table, long bytes, boolean staysHere) {}

    /// The reasons of a move, as users see them.
    enum Reason {
        SPLIT_BY_HAND,
        SPLIT_BY_SIZE,
        SPLIT_BY_LOAD,
        MERGE,
        ALTER,
        NEW_SHARDS
    }

    /// A partition by hash splits for more nodes and shards only from this size on.
    private static final long SHARED_BYTES_MIN = 1L << 20;

    /// Partitions by hash of each member, from which on they grow as fast as their number.
    private static final int PER_MEMBER = 32;

    /// Time for which a wish of `TABLE SPLIT` counts. Its node repeats it.
    private static final long WISH_NANOS = 2_000_000_000L;

    private final Lead lead;
    private final Gauge gauge;
    private byte @Nullable [] wish;
    private long wishNanos;

    /// The least `split-bytes` of the partition's tables, or 0, for a version of the map.
    private long namedBytes;

    private long version = -1;

    Planner(Lead lead) {
        this.lead = lead;
        gauge = lead.gauge;
    }

    void wish(byte[] key) {
        wish = key;
        wishNanos = lead.nowNanos();
    }

    /// The size at which the partition splits.
    long splitBytes() {
        SlotMap map = lead.node.map();
        if (version != map.version()) {
            version = map.version();
            namedBytes = map.tablesOf(lead.partition.number()).stream()
                    .mapToLong(table -> table.spread().splitBytes())
                    .filter(bytes -> bytes > 0)
                    .min()
                    .orElse(0);
        }
        if (namedBytes > 0) return namedBytes;
        Placement placement = lead.metadata().placements().byId().get(lead.id.placement());
        if (placement == null || lead.id.isRanged()) return Spread.USUAL_SPLIT_BYTES;
        int count = placement.partitions().size();
        return Spread.USUAL_SPLIT_BYTES
                * Math.max(
                        1,
                        count / (PER_MEMBER * lead.metadata().members().byId().size()));
    }

    /// @param nodeRate requests a second in all partitions that this node leads
    Optional<Plan> next(long nodeRate) {
        Metadata metadata = lead.metadata();
        Placement placement = metadata.placements().byId().get(lead.id.placement());
        KeySpan span = metadata.placements().spanOf(lead.id).orElse(null);
        if (placement == null || span == null) return Optional.empty();
        for (TableEntry entry : lead.node.map().underWay(lead.partition.number())) {
            Optional<Plan> plan = entry.isRelocating()
                    ? entry.restOf(lead.id.number(), span).flatMap(rest -> relocation(entry, span, rest))
                    : Optional.empty();
            if (plan.isPresent()) return plan;
        }
        if (lead.id.isWhole()) return Optional.empty();
        return byHand(span)
                .or(() -> forShards(span, placement))
                .or(() -> bySize(span, placement))
                .or(() -> byLoad(span, nodeRate))
                .or(() -> merge(span, placement))
                .filter(_ -> metadata.tables().isSteady(placement.of()));
    }

    /// The next slots of a table: those of one partition of its new placement, and no more than a split moves.
    private Optional<Plan> relocation(TableEntry entry, KeySpan whole, KeySpan rest) {
        return lead.metadata().placements().of(entry.table().placement()).map(target -> {
            Spans.Owner owner = target.spans().ownerOf(rest.firstSlot(), "");
            long slotBytes = Math.max(
                    1,
                    gauge.bytes() / (entry.former().orElseThrow().placement().isRanged() ? rest : whole).slotCount());
            long slots = Math.clamp(Spread.USUAL_SPLIT_BYTES / slotBytes, 1, rest.slotCount());
            KeySpan span = rest.inSlots(
                    rest.firstSlot(),
                    Math.min(rest.firstSlot() + (int) slots, owner.span().endSlot()));
            var to = new PartitionId(target.id(), owner.number());
            return new Plan(
                    Reason.ALTER, span, Optional.of(to), entry.table().name(), slotBytes * span.slotCount(), false);
        });
    }

    /// All keys leave a partition from a time with fewer shards. Their new partitions are dealt to all shards.
    private Optional<Plan> forShards(KeySpan span, Placement placement) {
        boolean isEarly =
                lead.metadata().shards().isEarly(placement.partitions().get(lead.id.number()));
        return isEarly
                ? Optional.of(new Plan(Reason.NEW_SHARDS, span, Optional.empty(), "", gauge.bytes(), false))
                : Optional.empty();
    }

    private Optional<Plan> byHand(KeySpan span) {
        if (wish == null || lead.nowNanos() - wishNanos > WISH_NANOS) return Optional.empty();
        return Cut.before(span, wish, lead.id.isRanged()).map(cut -> split(Reason.SPLIT_BY_HAND, cut));
    }

    private Optional<Plan> bySize(KeySpan span, Placement placement) {
        if (!gauge.isFresh()) return Optional.empty();
        // Keys that only grow leave a full range behind them. So the next one begins at the newest, and little moves.
        if (lead.id.isRanged() && gauge.bytes() > splitBytes() / 4 * 3) {
            Optional<Plan> plan = gauge.growingEnd()
                    .flatMap(key -> Cut.before(span, key, true))
                    .map(cut -> new Plan(
                            Reason.SPLIT_BY_SIZE,
                            cut.upper(),
                            Optional.empty(),
                            "",
                            bytesOf(cut.upperShare(gauge.stored())),
                            true));
            if (plan.isPresent()) return plan;
        }
        boolean isForNodes = !lead.id.isRanged()
                && gauge.bytes() >= SHARED_BYTES_MIN
                && span.slotCount()
                                * lead.metadata().members().takingPart().size()
                                * lead.metadata().shards().count()
                        > HashSlot.COUNT;
        if (gauge.bytes() <= splitBytes() && !isForNodes
                || placement.partitions().size() == HashSlot.COUNT) return Optional.empty();
        return Cut.even(span, gauge.stored(), lead.id.isRanged(), 0.1).map(cut -> split(Reason.SPLIT_BY_SIZE, cut));
    }

    /// A split helps only a partition with much of its node's work, and only if both parts get some of that.
    private Optional<Plan> byLoad(KeySpan span, long nodeRate) {
        if (!gauge.isHot() || 3 * gauge.rate() < nodeRate || lead.id.isRanged() && gauge.isGrowing())
            return Optional.empty();
        return Cut.even(span, gauge.requested(), lead.id.isRanged(), 0.25).map(cut -> split(Reason.SPLIT_BY_LOAD, cut));
    }

    /// The part with fewer bytes and requests leaves.
    private Plan split(Reason reason, Cut cut) {
        double stored = cut.upperShare(gauge.stored());
        boolean isUpper = stored + cut.upperShare(gauge.requested()) <= 1;
        return new Plan(
                reason,
                isUpper ? cut.upper() : cut.lower(),
                Optional.empty(),
                "",
                bytesOf(isUpper ? stored : 1 - stored),
                false);
    }

    private long bytesOf(double share) {
        return (long) (share * (double) gauge.bytes());
    }

    private Optional<Plan> merge(KeySpan span, Placement placement) {
        if (!lead.id.isRanged() || !gauge.isCold() || gauge.bytes() > splitBytes() / 4) return Optional.empty();
        if (lead.env().wallMillis()
                < placement.spans().shares().get(lead.id.number()).keptUntilMillis()) return Optional.empty();
        return placement
                .spans()
                .before(span)
                .map(left -> new Plan(
                        Reason.MERGE,
                        span,
                        Optional.of(new PartitionId(placement.id(), left.number())),
                        "",
                        gauge.bytes(),
                        false));
    }

    /// True if the partition takes the range of its neighbour, without splitting again soon.
    boolean takesMerge(long bytes) {
        return gauge.isCold() && (bytes == 0 || gauge.bytes() + bytes <= splitBytes() / 2);
    }
}
