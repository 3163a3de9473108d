package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.gc.WaiterReplies;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.StrayWrites;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.Generations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The target's side of one move: commits its pieces in order.
final class Incoming {
    /// Silence of the source after which the move is given up.
    private static final long SILENCE_NANOS = 10_000_000_000L;

    /// Longest wait for a replica that is behind before the move begins. The source queues its writes meanwhile.
    private static final long FIRST_NANOS_MAX = 1_000_000_000;

    /// Least time between two looks at the replicas. It grows with the wait.
    private static final long LOOK_NANOS = 500_000;

    final Move move;
    private final Lead lead;

    /// The generations of the move's collections, by their numbers from 1.
    private final List<Long> generations = new ArrayList<>();

    private SpanRow.Counts counts = SpanRow.Counts.NONE;

    /// The sequence number of the last piece that is committed; -1 before the first.
    private long sequence = -1;

    private List<NodeId> lastHolders = List.of();
    private long heardNanos;
    private boolean isBusy;
    private boolean isOver;
    private boolean isMade;

    /// From the last piece on, keeps `FLUSHALL` away; null before.
    private @Nullable Hold hold;

    Incoming(Lead lead, Move move) {
        this.lead = lead;
        this.move = move;
        heardNanos = lead.nowNanos();
        lead.begins(move);
        lead.partition.tap(record -> {
            if (Outgoing.deletesAll(record, lead.rules)) end();
        });
    }

    boolean isOver() {
        return isOver;
    }

    List<NodeId> holders() {
        return lastHolders;
    }

    void receive(MoveMessage.Piece piece, BiConsumer<MoveMessage.Status, SpanRow.Counts> answer) {
        heardNanos = lead.nowNanos();
        if (sequence < 0 && piece.sequence() == 0 && !isBusy) {
            isBusy = true;
            awaitCopies(piece, lead.partition.rows().newestLsn(), heardNanos, answer);
            return;
        }
        if (piece.sequence() == sequence) answer.accept(MoveMessage.Status.COMMITTED, counts);
        if (piece.sequence() > sequence + 1) answer.accept(MoveMessage.Status.REFUSED, counts);
        if (piece.sequence() != sequence + 1 || isBusy || piece.isLast() && !isHolding()) return;
        isBusy = true;
        if (piece.isLast() && lead.rules.hold(Rule.TARGET_TAKES_TIME)) lead.partition.witness(piece.lastTime());
        lead.node.watches().adopt(lead.partition.number(), piece.watches(), this::hasArrived);
        var attempt = new Attempt(piece);
        lead.write(() -> !isOver, attempt::record, offset -> {
            if (offset < 0) {
                end();
                return;
            }
            generations.addAll(attempt.fresh);
            counts = attempt.after;
            lead.carries(piece.rows());
            lead.whenCommitted(isCommitted -> {
                if (!isCommitted) end();
                else awaitCopies(piece, offset, lead.nowNanos(), answer);
            });
        });
    }

    /// Answers a piece once enough replicas have it (M9), or all that live. Every piece waits, so that the source
    /// does not freeze while a replica is far behind. The last one is refused if too few live.
    private void awaitCopies(
            MoveMessage.Piece piece,
            long offset,
            long sinceNanos,
            BiConsumer<MoveMessage.Status, SpanRow.Counts> answer) {
        if (isOver) return;
        PartitionId source = move.source().partition();
        List<NodeId> holders = lead.partition.log().holders(offset, piece.isLast());
        boolean isKept = lead.copiesOf(source).areKeptBy(lead.id, holders::contains);
        boolean isAwaited = !isKept
                && lead.rules.hold(Rule.MOVE_AWAITS_COPIES)
                && lead.metadata().placements().find(lead.id).stream()
                        .flatMap(state -> state.current().nodes().stream())
                        .anyMatch(node -> lead.node.isAlive().test(node) && !holders.contains(node));
        long nanos = lead.nowNanos() - sinceNanos;
        if (isAwaited && (piece.sequence() > 0 || nanos < FIRST_NANOS_MAX)) {
            lead.env().schedule(Math.max(LOOK_NANOS, nanos / 8), () -> awaitCopies(piece, offset, sinceNanos, answer));
        } else if (isAwaited || piece.isLast() && !lead.canKeepCopies(source, lead.id)) {
            end();
            answer.accept(MoveMessage.Status.REFUSED, counts);
        } else {
            isBusy = false;
            sequence++;
            if (piece.isLast()) lastHolders = holders;
            answer.accept(MoveMessage.Status.COMMITTED, counts);
        }
    }

    /// True once the move has taken effect. Otherwise the source may have written the keys since the last piece.
    private boolean hasArrived() {
        isMade = isMade || lead.hasMade(move);
        return isMade || !lead.rules.hold(Rule.WATCH_AWAITS_MOVE);
    }

    private boolean isHolding() {
        LockTable locks = lead.partition.locks();
        if (hold != null) return !hold.isWaiting();
        hold = locks.open(Hold.Kind.READ);
        return locks.claim(hold, List.of(), true, () -> {}) == LockTable.Outcome.GRANTED;
    }

    /// The record of one piece, with what follows from it once it is appended.
    private final class Attempt {
        private final MoveMessage.Piece piece;
        private final List<Long> fresh = new ArrayList<>();
        private SpanRow.Counts after = counts;

        Attempt(MoveMessage.Piece piece) {
            this.piece = piece;
        }

        @Nullable
        WriteSet record(Transaction transaction) {
            if (piece.rows().isEmpty() && !piece.isLast()) return null;
            requireFormer(transaction);
            fresh.clear();
            var writes = new StrayWrites(transaction, lead.id.isRanged());
            for (MoveMessage.Row row : piece.rows()) {
                write(Generations.map(row.change(), number -> generationOf(number, transaction)), row.isNew(), writes);
            }
            // The sweep of deleted collections looks into other databases only if this row exists.
            boolean hasOthers =
                    piece.rows().stream().anyMatch(row -> row.change().key().database() > 0);
            if (hasOthers && transaction.row(DatabaseCounts.ROW).isEmpty())
                writes.change(new WriteSet.Change.Put(DatabaseCounts.ROW, DatabaseCounts.NONE.encode()));
            after = counts.plus(writes.counts());
            if (lead.row().hasStrays() && !piece.isLast()) return writes.writeSet();
            return Lead.with(
                    writes.writeSet(), new SpanRow(lead.row().version(), true, piece.isLast() ? move.id() : 0, after));
        }

        /// Has all rows fetched together that the piece is compared with.
        private void requireFormer(Transaction transaction) {
            List<Scan> missing = new ArrayList<>();
            for (MoveMessage.Row row : piece.rows()) {
                RowKey key = row.change().key();
                if (row.isNew() || Generations.isInKey(key)) continue;
                try {
                    var _ = transaction.storedRow(key, false);
                } catch (NotResidentException cold) {
                    missing.addAll(cold.scans());
                }
            }
            if (!missing.isEmpty()) throw new NotResidentException(List.of(), missing);
        }

        private long generationOf(long number, Transaction transaction) {
            if (number <= generations.size()) return generations.get((int) number - 1);
            if (number > generations.size() + fresh.size()) fresh.add(transaction.newGeneration());
            return fresh.get((int) number - 1 - generations.size());
        }
    }

    private static void write(WriteSet.Change.OfRow change, boolean isNew, StrayWrites writes) {
        RowKey row = change.key();
        if (row.kind() == RowKey.HEAD_SPACE) {
            Head head = change instanceof WriteSet.Change.Put put ? Head.decode(put.value()) : null;
            writes.replace(Key.ofHead(row), isNew ? null : writes.stored(row), head);
        } else if (Generations.isInKey(row) || KeptRows.isLock(row) || isNewer(change, writes.stored(row))) {
            writes.change(change);
        }
    }

    /// True if a token lasts longer than the one of the same name here, or a reply is to a later request of its client.
    private static boolean isNewer(WriteSet.Change.OfRow change, Page.@Nullable Row own) {
        if (own == null) return true;
        ToLongFunction<byte[]> order = KeptRows.isOnce(own.key()) ? KeptRows::untilMillis : WaiterReplies::numberOf;
        return order.applyAsLong(change.newValue()) > order.applyAsLong(own.value());
    }

    /// Ends the move once it is decided, or the source has been silent for long.
    void tick() {
        if (!move.isPossible(lead.metadata(), lead.rules)) end();
        if (isOver || lead.nowNanos() - heardNanos < SILENCE_NANOS) return;
        // After the last piece, the source may have proposed the move. Only the metadata can then rule it out.
        if (hold == null) end();
        else
            lead.node
                    .proposer()
                    .accept(new Change.MoveGivenUp(lead.id, move.target().version()));
    }

    void end() {
        if (isOver) return;
        isOver = true;
        isMade = lead.hasMade(move); // the metadata remember only the last move
        lead.partition.tap(null);
        if (hold != null && !lead.isOver) lead.partition.locks().close(hold, () -> {});
    }
}
