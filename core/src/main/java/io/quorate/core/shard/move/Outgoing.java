package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.multi.CarriedWatch;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.partition.WriteBrake;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.WriteSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The source's side of one move. It sends one piece at a time, and only what is committed here.
///
/// The writes of clients neither wait for the limit of bandwidth nor count against it, and the pages grow by the
/// writes that are ahead of them. So a move ends under any load: if its pieces are too slow, the writes wait.
final class Outgoing {
    /// The end of a move.
    enum Outcome {
        /// The metadata have taken it, or ruled it out.
        DECIDED,

        /// See [MoveMessage.Status#BUSY].
        TARGET_BUSY,

        /// The last piece took too long.
        TOO_SLOW,

        FAILED
    }

    /// Sends a piece to the leader of its target.
    interface Sender {
        /// @param then receives the answer; null if there is none in time
        void send(Function<RequestId, MoveMessage.Piece> piece, Consumer<MoveMessage.@Nullable Taken> then);
    }

    /// Weight of a piece. Each replica applies it in one turn, which takes a millisecond or two.
    private static final int PIECE_BYTES = 512 << 10;

    /// Writes wait when so many pieces are not sent yet.
    private static final int BACKLOG_PIECES = 16;

    /// As above, while the target is silent: it may have failed.
    private static final int SILENT_BACKLOG_PIECES = 64;

    /// A piece leaves after so many pages and so much time: the target must hear of a source that finds few rows. The
    /// number alone would make tiny pieces of small collections, which take two pages each.
    private static final int PAGES_MAX = 64;

    private static final long READ_NANOS = 50_000_000;

    /// Below one of so many parts of a range, keys are looked up one by one.
    private static final int SMALL_PARTS = 4;

    /// A freeze has time for so many pieces: two or three with rows, and the commit before the proposal.
    private static final int FREEZE_PIECES = 5;

    private static final long PROPOSE_NANOS = 100_000_000;
    private static final long LOOK_NANOS = 50_000_000;

    /// A move that waits for longer sends a piece without rows, or the target would give it up.
    private static final long SILENCE_NANOS_MAX = 2_000_000_000L;

    final Move move;

    /// The size of the span, roughly.
    final long bytes;

    final long beganNanos;
    private final Lead lead;
    private final Sender sender;
    private final Consumer<Outcome> then;
    private final MovedRows moved;
    private final SpanCopy copy;
    private final int usualPieceBytes;
    private long freezeNanosMax;
    private long sequence;
    private long sentBytes;

    /// The weight of the queue above which writes wait. Once all pages are read, it shrinks with each piece.
    private long backlogMax;

    /// The weight of the writes ahead of the pages, which these have yet to make up for. Negative: the weight of
    /// the queued pages that has yet to count against the limit.
    private long aheadWeight;

    /// The weight of the pages that have not had their share of a piece yet.
    private long pageWeight;

    /// When the last piece was begun, and until when the move rests after it.
    private long stepNanos;

    private long restedNanos;

    /// True while the next piece is read, committed or under way.
    private boolean isBusy;

    private boolean hasSentLast;
    private boolean isProposed;
    private boolean isOver;

    /// Null unless the partition is frozen, or waits for its transactions to end.
    private @Nullable Hold freeze;

    /// When the last freeze began or ended, or the move was last proposed.
    private long sinceNanos;

    /// @param freezeNanosMax longest freeze before the proposal, unless pieces are slow
    Outgoing(Lead lead, Move move, long bytes, long freezeNanosMax, Sender sender, Consumer<Outcome> then) {
        this.lead = lead;
        this.move = move;
        this.bytes = bytes;
        this.freezeNanosMax = freezeNanosMax;
        this.sender = sender;
        this.then = then;
        boolean isSmallRange = lead.id.isRanged() && move.table().isEmpty() && bytes < lead.gauge.bytes() / SMALL_PARTS;
        moved = MovedRows.of(move, lead.metadata(), lead.rules);
        copy = new SpanCopy(moved, isSmallRange, lead.partition.latestTime(), lead.rules);
        usualPieceBytes = lead.rules.limit(PIECE_BYTES, 256);
        backlogMax = (long) BACKLOG_PIECES * usualPieceBytes;
        beganNanos = lead.nowNanos();
        stepNanos = beganNanos;
        sinceNanos = beganNanos - freezeNanosMax;
    }

    static boolean deletesAll(WriteSet record, Rules rules) {
        return record.flushes() && rules.hold(Rule.FLUSH_CANCELS_MOVE);
    }

    long sentBytes() {
        return sentBytes;
    }

    void begin() {
        lead.partition.tap(this::wrote);
        lead.begins(move);
        send(List.of(), 0);
    }

    private void wrote(WriteSet record) {
        if (isOver) return;
        if (deletesAll(record, lead.rules)) {
            // Not inside the append of a request.
            isOver = true;
            lead.env().schedule(0, () -> close(Outcome.FAILED));
            return;
        }
        aheadWeight = Math.min(aheadWeight + copy.wrote(record), (long) BACKLOG_PIECES * usualPieceBytes);
        setBrake();
    }

    private void setBrake() {
        boolean isSilent = lead.nowNanos() - stepNanos > Math.max(freezeNanosMax, SILENCE_NANOS_MAX);
        long most = isSilent ? (long) SILENT_BACKLOG_PIECES * usualPieceBytes : backlogMax;
        lead.partition
                .brake()
                .set(WriteBrake.Cause.MOVE, !isOver && (backlog() > most || copy.isOutrun() && !isSilent));
    }

    /// The part of the queue's weight that writes have caused.
    private long backlog() {
        return copy.queuedWeight() + Math.min(0, aheadWeight);
    }

    // ---- Pieces ----

    private int pieceBytes() {
        return isFrozen() ? usualPieceBytes : lead.node.bandwidth().pieceBytes(usualPieceBytes);
    }

    private void goOn() {
        if (isOver || isBusy || hasSentLast) return;
        isBusy = true;
        long nanos = isFrozen() ? 0 : lead.node.bandwidth().waitNanos();
        boolean isAllowed = nanos == 0;
        if (isAllowed && !isFrozen() && !copy.isRead()) nanos = Math.min(restedNanos - lead.nowNanos(), LOOK_NANOS);
        boolean hasWritesDue = copy.queuedWeight() + aheadWeight >= usualPieceBytes || copy.isOutrun();
        if (nanos <= 0 || hasWritesDue) {
            stepNanos = lead.nowNanos();
            read(PAGES_MAX, isAllowed);
        } else if (lead.nowNanos() - stepNanos > SILENCE_NANOS_MAX) {
            stepNanos = lead.nowNanos();
            send(List.of(), 0);
        } else {
            lead.env().schedule(nanos, () -> {
                isBusy = false;
                goOn();
            });
        }
    }

    /// The size of the next page for this piece; 0 if it has enough.
    ///
    /// @param isAllowed false if the limit of bandwidth is used up
    private int pageBytes(boolean isFirst, boolean isAllowed) {
        // Pages and writes each get a share of the pieces, or one could keep the other from ever ending.
        boolean hasShare = pageWeight < shareOfPages(usualPieceBytes);
        if (hasShare && copy.isOutrun()) return usualPieceBytes / 4;
        boolean isDue = isAllowed
                && (copy.queuedWeight() < pieceBytes() || hasShare && (isFirst || pageWeight < pieceBytes() / 2));
        return Math.max(
                isDue ? Math.max(1, pieceBytes() / 4) : 0,
                hasShare ? (int) Math.min(aheadWeight, usualPieceBytes / 4) : 0);
    }

    private static long shareOfPages(long weight) {
        return weight * 3 / 4;
    }

    private void read(int pagesLeft, boolean isAllowed) {
        int pageBytes = pageBytes(pagesLeft == PAGES_MAX, isAllowed);
        boolean isLate = pagesLeft <= 0 && lead.nowNanos() - stepNanos >= READ_NANOS;
        if (copy.isRead() || isLate || pageBytes == 0) {
            sendNext(isAllowed ? pieceBytes() : 0);
            return;
        }
        OwnRun.of(
                lead.partition,
                () -> !isOver,
                transaction -> {
                    long before = copy.queuedWeight();
                    copy.readPage(transaction, pageBytes, this::mayHaveKeys);
                    long weight = copy.queuedWeight() - before;
                    pageWeight += weight;
                    // Pages for which writers wait do not count against the limit.
                    aheadWeight -= copy.isOutrun() ? Math.clamp(aheadWeight, 0, weight) : weight;
                    lead.env().schedule(0, () -> read(pagesLeft - 1, isAllowed));
                },
                () -> end(Outcome.FAILED));
    }

    private boolean mayHaveKeys(int database) {
        return lead.partition
                .counts()
                .now()
                .map(counts -> counts.keyCount(database) > 0)
                .orElse(true);
    }

    private void sendNext(int allowedWeight) {
        if (isOver) return;
        long queued = copy.queuedWeight();
        long backlog = backlog();
        if (copy.isRead() && queued - backlog <= pieceBytes()) {
            backlogMax = Math.max(usualPieceBytes, Math.min(backlogMax, queued) - usualPieceBytes / 2);
            if (backlogMax == usualPieceBytes) freeze();
        }
        isBusy = false;
        if (isOver) return;
        List<MoveMessage.Row> rows =
                copy.take(isFrozen() ? usualPieceBytes : Math.clamp(backlog + allowedWeight, 1, usualPieceBytes));
        long taken = queued - copy.queuedWeight();
        long counted = Math.clamp(
                shareOfPages(Math.min(taken, allowedWeight)), Math.max(0, taken - backlog), queued - backlog);
        aheadWeight += counted;
        lead.node.bandwidth().sent(counted);
        pageWeight = Math.clamp(pageWeight - shareOfPages(taken), 0, copy.queuedWeight());
        setBrake();
        hasSentLast = isFrozen() && copy.isRead() && copy.queuedWeight() == 0;
        if (rows.isEmpty() && copy.isRead() && !hasSentLast) return; // until the freeze is granted, or the next tick
        isBusy = true;
        long lastTime = hasSentLast ? Math.max(1, lead.partition.latestTime()) : 0;
        // A token whose write is cut off afterwards must not reach the target, which would keep it.
        lead.whenCommitted(isCommitted -> {
            if (isCommitted) send(rows, lastTime);
            else end(Outcome.FAILED);
        });
    }

    private void send(List<MoveMessage.Row> rows, long lastTime) {
        if (isOver) return;
        isBusy = true;
        for (MoveMessage.Row row : rows) sentBytes += row.bytes();
        lead.carries(rows);
        long number = sequence++;
        List<CarriedWatch> watches =
                lastTime == 0 ? List.of() : lead.node.watches().carry(lead.partition.number(), moved::hasKey);
        sender.send(
                request -> new MoveMessage.Piece(request, move, number, bytes, lastTime, rows, watches), this::taken);
    }

    private void taken(MoveMessage.@Nullable Taken answer) {
        isBusy = false;
        long restNanos = lead.restAfter(stepNanos);
        // On slow links and busy nodes, the usual freeze would end before the last piece, again and again.
        if (copy.isRead())
            freezeNanosMax =
                    Math.clamp(FREEZE_PIECES * (lead.nowNanos() - stepNanos), freezeNanosMax, Mover.FREEZE_NANOS_MAX);
        // The first piece has no rows. Keys that are added before the first page would all have to be read.
        restedNanos = lead.nowNanos() + (sequence == 1 ? 0 : restNanos);
        if (answer == null || answer.status() == MoveMessage.Status.REFUSED) end(Outcome.FAILED);
        else if (answer.status() == MoveMessage.Status.BUSY) end(Outcome.TARGET_BUSY);
        else if (!areEnough(answer.holders())) end(Outcome.FAILED);
        else if (hasSentLast) prepare(answer.counts());
        else goOn();
    }

    // ---- The freeze ----

    private boolean isFrozen() {
        return freeze != null && !freeze.isWaiting();
    }

    private void freeze() {
        // Clients get at least as much time as a freeze may take from them.
        if (isOver || freeze != null || lead.nowNanos() - sinceNanos < freezeNanosMax || lead.partition.isKept())
            return;
        LockTable locks = lead.partition.locks();
        if (locks.isPausing()) return;
        Hold hold = locks.open(Hold.Kind.FREEZE);
        freeze = hold;

        sinceNanos = lead.nowNanos();
        if (locks.claim(hold, List.of(), true, this::frozen) == LockTable.Outcome.GRANTED) frozen();
    }

    private void frozen() {
        // A long script may have begun meanwhile, and passes no gate at its end.
        if (lead.partition.isKept()) thaw();
        lead.env().schedule(0, this::goOn);
    }

    private void thaw() {
        Hold hold = freeze;
        freeze = null;
        // After a short freeze, the next one may come as soon.
        sinceNanos = 2 * lead.nowNanos() - sinceNanos - freezeNanosMax;
        if (hold != null && !lead.isOver) lead.partition.locks().close(hold, () -> {});
    }

    // ---- The decision ----

    /// Commits the numbers of keys that leave, for whichever leader learns of the decision.
    private void prepare(SpanRow.Counts counts) {
        var row = new SpanRow(move.source().version(), false, move.id(), counts.negated());
        lead.write(
                () -> !isOver,
                transaction -> Lead.with(transaction.writeSet(), row),
                _ -> lead.whenCommitted(isCommitted -> {
                    if (!isCommitted) end(Outcome.FAILED);
                    if (isOver) return;
                    isProposed = true;
                    propose();
                }));
    }

    /// Checks M9 again, since the target's leader does not wait for a node that it alone suspects.
    private boolean areEnough(List<NodeId> holders) {
        return holders.isEmpty()
                || lead.copiesOf(lead.id).areKeptBy(move.target().partition(), holders::contains)
                || !lead.rules.hold(Rule.MOVE_KEEPS_COPIES)
                || !lead.rules.hold(Rule.MOVE_AWAITS_COPIES);
    }

    private void propose() {
        sinceNanos = lead.nowNanos();
        lead.node.proposer().accept(new Change.SpanMoved(move));
    }

    /// To be called several times a second, and when the metadata have changed.
    void tick() {
        setBrake();
        long nanos = lead.nowNanos() - sinceNanos;
        if (!move.isPossible(lead.metadata(), lead.rules)) {
            end(Outcome.DECIDED);
        } else if (isProposed) {
            if (nanos >= PROPOSE_NANOS) propose();
        } else if (freeze != null && nanos > freezeNanosMax) {
            if (hasSentLast) end(Outcome.TOO_SLOW);
            else thaw();
        } else if (freeze == null) {
            goOn();
        }
    }

    /// Ends the move. Once it is proposed, only the metadata or the end of the reign may do that.
    void end(Outcome outcome) {
        if (isOver) return;
        isOver = true;
        close(outcome);
    }

    private void close(Outcome outcome) {
        if (!lead.isOver) lead.partition.tap(null);
        // Before the thaw: the target may have written the keys, and they may come back.
        boolean mayHaveLeft = isProposed && (outcome != Outcome.DECIDED || lead.hasMade(move));
        if (mayHaveLeft && lead.rules.hold(Rule.WATCH_LEAVES_WITH_KEY)) lead.partition.missedWrites(moved::hasKey);
        setBrake();
        thaw();
        then.accept(outcome);
    }

    boolean isProposed() {
        return isProposed;
    }
}
