package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.load.Gauge;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Spread;
import io.quorate.core.table.Spreading;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides which keys leave a partition next: those that the metadata send elsewhere, a part that is split off, or all.
final class Planner {
    /// A move that is due.
    ///
    /// @param target empty for a split, which takes any partition without keys
    /// @param table as of [Move#table]
    /// @param leader the node that should lead a new partition
    record Plan(
            Reason reason,
            KeySpan span,
            Optional<PartitionId> target,
            String table,
            long bytes,
            EmptyPartitions.Leader leader) {
        Plan(Reason reason, KeySpan span, Optional<PartitionId> target, String table, long bytes) {
            this(reason, span, target, table, bytes, EmptyPartitions.Leader.ANY);
        }
    }

    /// The reasons of a move, as users see them.
    enum Reason {
        SPLIT_BY_HAND,
        SPLIT_BY_SIZE,
        SPLIT_BY_LOAD,
        MERGE,
        ALTER,
        NEW_SHARDS,
        GATHER,
        RELEASE
    }

    /// A partition by hash splits for more nodes and shards only from this size on.
    private static final long SHARED_BYTES_MIN = 1L << 20;

    /// Partitions by hash of each member, from which on they grow as fast as their number.
    private static final int PER_MEMBER = 32;

    /// Least partitions for each thread in a placement that is spread by load, and the most in all for that reason.
    private static final int PER_THREAD = 2;

    private static final int FOR_THREADS_MAX = 1_024;

    /// Longer than the average of all threads takes to follow a rise of the load.
    private static final long OUTSIZED_NANOS = 20_000_000_000L;

    /// Time for which a wish of `TABLE SPLIT` counts. Its node repeats it.
    private static final long WISH_NANOS = 2_000_000_000L;

    private final Lead lead;
    private final Gauge gauge;
    private byte @Nullable [] wish;
    private long wishNanos;

    /// The least `split-bytes` of the partition's tables, or 0, for a version of the map.
    private long namedBytes;

    private long version = -1;

    /// The rest of a split that takes several moves. It has a target from the second on.
    private Optional<Plan> split = Optional.empty();

    /// When the partition last lost keys, or had no more requests than the average thread.
    private long modestNanos;

    Planner(Lead lead) {
        this.lead = lead;
        gauge = lead.gauge;
        modestNanos = lead.nowNanos();
    }

    void wish(byte[] key) {
        wish = key;
        wishNanos = lead.nowNanos();
    }

    private long namedBytes() {
        SlotMap map = lead.node.map();
        if (version != map.version()) {
            version = map.version();
            namedBytes = map.tablesOf(lead.partition.number()).stream()
                    .mapToLong(table -> table.spread().splitBytes())
                    .filter(bytes -> bytes > 0)
                    .min()
                    .orElse(0);
        }
        return namedBytes;
    }

    /// The size at which the partition splits.
    long splitBytes() {
        if (namedBytes() > 0) return namedBytes;
        Placement placement = lead.metadata().placements().byId().get(lead.id.placement());
        if (placement == null || lead.id.isRanged()) return Spread.USUAL_SPLIT_BYTES;
        if (placement.spans().common() == lead.id.number()) return Long.MAX_VALUE;
        if (placement.spans().spreading() != Spreading.FROM_BIRTH) return Spreading.LARGE_WEIGHT;
        int count = placement.partitions().size();
        return Spread.USUAL_SPLIT_BYTES
                * Math.max(
                        1,
                        count / (PER_MEMBER * lead.metadata().members().byId().size()));
    }

    /// True from twice the weight at which a partition that began whole splits, until it is below that weight again.
    /// Moves that rest are slower than a bulk load, and each snapshot of the partition would take ever longer.
    boolean isOvergrown() {
        if (lead.id.isWhole() || splitBytes() != Spreading.LARGE_WEIGHT) return false;
        return gauge.led(lead.epoch).weight() > (lead.isOvergrown ? 1 : 2) * lead.rules.size(Spreading.LARGE_WEIGHT);
    }

    /// @param nodeRate requests a second in all partitions that this node leads
    Optional<Plan> next(long nodeRate) {
        Metadata metadata = lead.metadata();
        Placement placement = metadata.placements().byId().get(lead.id.placement());
        KeySpan span = metadata.placements().spanOf(lead.id).orElse(null);
        if (placement == null || span == null) return Optional.empty();
        var steps = new Steps(lead, placement, span);
        Optional<Plan> relocation = steps.relocation();
        if (relocation.isPresent() || lead.id.isWhole()) return relocation;
        Optional<Plan> plan = placement.spans().common() == lead.id.number()
                ? forShards(span, placement).or(steps::gathering)
                : steps.gathering()
                        .or(() -> byHand(span))
                        .or(() -> forShards(span, placement))
                        .or(() -> byItself(steps, nodeRate));
        return plan.filter(_ -> metadata.tables().isSteady(placement.of()));
    }

    private Optional<Plan> byItself(Steps steps, long nodeRate) {
        KeySpan span = steps.span();
        Placement placement = steps.placement();
        Spreading stage = placement.spans().spreading();
        if (stage == Spreading.FROM_BIRTH || namedBytes() > 0)
            return bySize(span, placement).or(() -> byLoad(span, nodeRate)).or(() -> merge(span, placement));
        if (stage == Spreading.WHOLE
                || !gauge.isFresh()
                || placement.partitions().size() == HashSlot.COUNT) return Optional.empty();
        split = split.filter(steps::canGoOn)
                .or(() -> stage == Spreading.BY_LOAD
                        ? forThreads(span).or(() -> isOutsized() ? byLoad(span, nodeRate) : Optional.empty())
                        : Optional.empty())
                .or(() -> placement
                        .whyTooLarge(
                                span, gauge.led(lead.epoch), lead.metadata().members(), lead.rules)
                        .flatMap(_ -> evenly(span)));
        return split.map(steps::firstOf);
    }

    /// True if the partition has long had more requests than a thread has on average. The leads of smaller ones can be
    /// dealt out evenly, and their splits would never end: each leaves a larger share of its thread to the others.
    private boolean isOutsized() {
        if (gauge.rate() <= lead.node.bandwidth().meanRate()) modestNanos = lead.nowNanos();
        return lead.nowNanos() - modestNanos > OUTSIZED_NANOS;
    }

    /// Learns that a move has taken effect.
    void moved(Move move) {
        modestNanos = lead.nowNanos();
        split = split.filter(_ -> move.table().isEmpty())
                .flatMap(all -> all.span()
                        .without(move.span())
                        .map(rest -> new Plan(
                                all.reason(),
                                rest,
                                Optional.of(move.target().partition()),
                                "",
                                all.bytes() * rest.slotCount() / all.span().slotCount())));
    }

    /// Halves a partition until there are enough for all threads of the cluster.
    private Optional<Plan> forThreads(KeySpan span) {
        long wanted = (long) PER_THREAD
                * lead.metadata().members().shareCount()
                * lead.metadata().shards().count();
        return Cut.middle(span)
                .filter(_ -> span.slotCount() * Math.min(wanted, FOR_THREADS_MAX) > HashSlot.COUNT)
                .map(cut -> new Plan(
                        Reason.SPLIT_BY_LOAD,
                        cut.upper(),
                        Optional.empty(),
                        "",
                        bytesOf(cut.upperShare(gauge.stored())),
                        EmptyPartitions.Leader.IN_TURN));
    }

    /// All keys leave a partition from a time with fewer shards. Their new partitions are dealt to all shards.
    private Optional<Plan> forShards(KeySpan span, Placement placement) {
        boolean isEarly =
                lead.metadata().shards().isEarly(placement.partitions().get(lead.id.number()));
        return isEarly
                ? Optional.of(new Plan(Reason.NEW_SHARDS, span, Optional.empty(), "", gauge.bytes()))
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
                            EmptyPartitions.Leader.THIS_NODE));
            if (plan.isPresent()) return plan;
        }
        boolean isForNodes = !lead.id.isRanged()
                && gauge.bytes() >= SHARED_BYTES_MIN
                && span.slotCount()
                                * lead.metadata().members().shareCount()
                                * lead.metadata().shards().count()
                        > HashSlot.COUNT;
        if (gauge.bytes() <= splitBytes() && !isForNodes
                || placement.partitions().size() == HashSlot.COUNT) return Optional.empty();
        return evenly(span);
    }

    private Optional<Plan> evenly(KeySpan span) {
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
                bytesOf(isUpper ? stored : 1 - stored));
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
                        gauge.bytes()));
    }

    /// True if the partition takes the range of its neighbour, without splitting again soon.
    boolean takesMerge(long bytes) {
        return gauge.isCold() && (bytes == 0 || gauge.bytes() + bytes <= splitBytes() / 2);
    }
}
