package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.gc.SweepPlan;
import io.quorate.core.store.SpanRow;
import io.quorate.core.table.LoadReport;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The moves of one partition during one reign. It takes part in one at a time, and only while it has no strays.
final class Mover {
    /// Longest freeze of a first attempt. It doubles after each that was too slow, up to the second value.
    private static final long FREEZE_NANOS = 500_000_000;

    static final long FREEZE_NANOS_MAX = 4_000_000_000L;

    /// Delays before the next attempt.
    private static final long BUSY_NANOS = 150_000_000;

    private static final long FAILED_NANOS = 1_000_000_000;
    private static final long MERGE_NANOS = 10_000_000_000L;

    /// Time for which no merge undoes `TABLE SPLIT`.
    private static final int KEPT_MILLIS = 3_600_000;

    final Lead lead;
    final Planner planner;
    private final Moves moves;
    private final EmptyPartitions empty;
    private @Nullable Outgoing outgoing;
    private @Nullable Incoming incoming;

    /// The plan of the move that is under way, or that waits; null if there is none.
    private Planner.@Nullable Plan plan;

    /// True if the plan waits for a target with enough copies, and not for room on a disk.
    private boolean lacksCopies;

    /// True while the partition settles, or deletes strays.
    private boolean isTidying;

    /// The slots in which the next clean-up may find keys; empty after a move that has sent none.
    private Optional<KeySpan> straySlots = Optional.of(KeySpan.ALL);

    private long freezeNanos = FREEZE_NANOS;
    private long nextNanos;

    Mover(Lead lead, Moves moves) {
        this.lead = lead;
        this.moves = moves;
        planner = new Planner(lead);
        empty = new EmptyPartitions(lead);
        nextNanos = lead.nowNanos();
    }

    void tick() {
        if (lead.isOver) return;
        if (outgoing != null) outgoing.tick();
        if (incoming != null) incoming.tick();
        if (incoming != null && incoming.isOver()) incoming = null;
        if (isTidying
                || outgoing != null
                || incoming != null
                || lead.partition.ownership().row() == null) return;
        if (!lead.partition.ownership().isSettled()) {
            settle();
        } else if (lead.row().hasStrays()) {
            isTidying = true;
            new Cleanup(lead, straySlots, () -> isTidying = false).goOn();
            straySlots = Optional.of(KeySpan.ALL);
        } else {
            lead.gauge.tick(planner::splitBytes);
            if (lead.nowNanos() - nextNanos >= 0) plan();
        }
    }

    private void settle() {
        isTidying = true;
        lead.write(() -> true, transaction -> Settle.record(lead, transaction), _ -> {
            isTidying = false;
            lead.gauge.moved();
            lead.partition.sweepPlans().forEach(SweepPlan::gainedRows);
        });
    }

    // ---- As the source ----

    /// A split by hand needs a majority with room, as a write does. Other moves can wait until all replicas have some.
    private boolean haveRoom(ReplicaSet set, Planner.Plan next) {
        long count = set.nodes().stream()
                .filter(node -> lead.node.hasRoom().test(node, next.bytes()))
                .count();
        return count >= (next.reason() == Planner.Reason.SPLIT_BY_HAND ? set.majority() : set.size());
    }

    private void plan() {
        Planner.Plan next = moves.hasPlace() ? planner.next(moves.rate()).orElse(null) : null;
        plan = null;
        if (next != null || lead.isOvergrown) lead.isOvergrown = planner.isOvergrown();
        if (next == null || !lead.isReady()) return;
        Metadata metadata = lead.metadata();
        PartitionId to =
                next.target().or(() -> empty.next(next.leader(), moves.self())).orElse(null);
        PartitionState state =
                to == null ? null : metadata.placements().find(to).orElse(null);
        plan = next;
        lacksCopies = true;
        if (to == null || state == null || state.leader().isEmpty() || !lead.canKeepCopies(lead.id, to)) return;
        lacksCopies = false;
        if (!haveRoom(state.current(), next)) {
            nextNanos = lead.nowNanos() + FAILED_NANOS;
            return;
        }
        long keptUntil = next.reason() == Planner.Reason.SPLIT_BY_HAND
                ? lead.env().wallMillis() + lead.rules.limit(KEPT_MILLIS, 1)
                : 0;
        var move = new Move(
                lead.env().random() | 1,
                Move.End.of(metadata, lead.id).orElseThrow(),
                Move.End.of(metadata, to).orElseThrow(),
                next.span(),
                next.table(),
                metadata.tables().index(),
                keptUntil);
        ShardId target = metadata.shardOf(to, state.leader().get().node());
        outgoing = new Outgoing(
                lead,
                move,
                next.bytes(),
                freezeNanos,
                (piece, then) -> moves.ask(target, piece, then),
                outcome -> ended(next, target, outcome));
        outgoing.begin();
    }

    private void ended(Planner.Plan its, ShardId target, Outgoing.Outcome outcome) {
        Outgoing ended = Objects.requireNonNull(outgoing);
        outgoing = null;
        plan = null;
        // A target that was busy may have taken a repetition of the first piece since.
        if (!ended.isProposed()) moves.send(target, new MoveMessage.Cancel(ended.move));
        if (outcome == Outgoing.Outcome.TARGET_BUSY)
            empty.isBusy(ended.move.target().partition());
        boolean isMade = lead.hasMade(ended.move);
        boolean isMerge = its.reason() == Planner.Reason.MERGE;
        // A target may be busy, or decline a merge, without any fault.
        boolean isRestart =
                ended.isProposed() || ended.sentBytes() > 0 || outcome == Outgoing.Outcome.FAILED && !isMerge;
        if (isMade) {
            moves.restarts.succeeded(lead.partition.number());
            planner.moved(ended.move);
            straySlots = Optional.of(ended.move.span()).filter(_ -> ended.sentBytes() > 0);
        } else if (isRestart) {
            moves.restarts.failed(lead.partition.number(), lead.nowNanos());
        }
        if (outcome == Outgoing.Outcome.TOO_SLOW) freezeNanos = Math.min(2 * freezeNanos, FREEZE_NANOS_MAX);
        nextNanos = lead.nowNanos()
                + switch (outcome) {
                    case DECIDED -> ended.isProposed() && !isMade ? FAILED_NANOS : 0;
                    // At random: two partitions that send to each other would meet again and again.
                    case TARGET_BUSY -> Math.floorMod(lead.env().random(), BUSY_NANOS);
                    case TOO_SLOW, FAILED -> isMerge ? MERGE_NANOS : FAILED_NANOS;
                };
    }

    boolean isSending() {
        return outgoing != null;
    }

    /// The move that this partition sends, that waits, or whose strays it deletes.
    Optional<LoadReport.Transfer> transfer() {
        Planner.Plan its = plan;
        if (its == null)
            return Optional.of(new LoadReport.Transfer("clean-up", lead.partition.number(), 0, 0, 0))
                    .filter(_ -> isTidying);
        String reason = its.reason().name().toLowerCase(Locale.ROOT).replace('_', '-');
        int number = lead.partition.number();
        return Optional.of(
                outgoing == null
                        ? new LoadReport.Transfer(
                                reason, number, 0, its.bytes(), lacksCopies ? LoadReport.Transfer.WAITS_FOR_COPIES : -1)
                        : new LoadReport.Transfer(
                                reason,
                                number,
                                outgoing.sentBytes(),
                                outgoing.bytes,
                                lead.nowNanos() - outgoing.beganNanos));
    }

    // ---- As the target ----

    void receive(MoveMessage.Piece piece, BiConsumer<MoveMessage.Status, SpanRow.Counts> answer) {
        tick();
        if (incoming == null
                && piece.sequence() == 0
                && outgoing == null
                && !isTidying
                && lead.isReady()
                && piece.move().isPossible(lead.metadata(), lead.rules)) {
            if (piece.move().isMerge(lead.metadata()) && !planner.takesMerge(piece.bytes())) {
                answer.accept(MoveMessage.Status.REFUSED, SpanRow.Counts.NONE);
                return;
            }
            incoming = new Incoming(lead, piece.move());
        }
        if (incoming != null && incoming.move.equals(piece.move())) incoming.receive(piece, answer);
        else
            answer.accept(
                    piece.sequence() == 0 ? MoveMessage.Status.BUSY : MoveMessage.Status.REFUSED, SpanRow.Counts.NONE);
    }

    /// The `holders` of a [MoveMessage.Taken].
    List<NodeId> holders() {
        return incoming == null ? List.of() : incoming.holders();
    }

    void cancel(Move move) {
        if (incoming != null && incoming.move.equals(move)) incoming.end();
    }

    /// Learns that the reign is over. Its holds go with it.
    void deposed() {
        lead.isOver = true;
        lead.gauge.end();
        lead.partition.tap(null);
        if (outgoing != null) outgoing.end(Outgoing.Outcome.FAILED);
        if (incoming != null) incoming.end();
    }
}
