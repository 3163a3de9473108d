package io.quorate.core.shard.participant;

import io.quorate.core.rule.Rule;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.pieces.Reservation;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Why;
import java.util.ArrayList;
import java.util.List;

/// A leader's steps for a [Branch] that builds a large value in pieces. The branch has a [Reservation] in place of its
/// hold, and never commits: a later transaction installs the value.
final class BuildSteps {
    /// A reservation outlasts so many times the silence that ends a hold: readers do not wait for it, and much work is
    /// lost with it.
    private static final int PATIENCE_FACTOR = 3;

    private final Leadership leader;
    private final Branch branch;
    private final Reservation reservation;

    /// The step and the offset of the last piece, and the offset of the piece before; 0 if there is none.
    private long step;

    private long offset;
    private long offsetBefore;

    private BuildSteps(Leadership leader, Branch branch, Reservation reservation) {
        this.leader = leader;
        this.branch = branch;
        this.reservation = reservation;
    }

    /// Replaces the hold of a branch by a reservation.
    static void reserve(Leadership leader, Branch branch, TxnMessage.Reserve reserve, Fetched fetched) {
        if (!branch.isOpen()) throw Refusing.broken();
        BuildSteps steps = branch.build;
        if (steps == null) {
            steps = new BuildSteps(leader, branch, reservation(leader, branch.hold, reserve.token(), fetched));
            branch.build = steps;
            branch.patienceNanos *= PATIENCE_FACTOR;
            leader.shard.reservations().begin(steps.reservation);
            leader.locks().close(branch.hold, () -> {});
        }
        leader.answer(steps.answer(reserve.header()));
    }

    private static Reservation reservation(Leadership leader, Hold hold, long token, Fetched fetched) {
        Transaction transaction = leader.partition.beginHolding(fetched);
        Needs needs = Needs.none();
        for (RowKey row : hold.rows())
            if (row.kind() == RowKey.HEAD_SPACE) needs.prefixes().add(row);
        List<RowKey> heads = needs.prefixes();
        List<RowKey> elements = new ArrayList<>();
        for (Page.Row row : HeldReads.rows(transaction, needs)) {
            if (row == null) continue;
            Head head = Head.decode(row.value(), row.length());
            if (head.generation() != Head.NO_GENERATION)
                elements.add(Key.generationRow(Key.ofHead(row.key()).buried(head)));
        }
        Partitions partitions = leader.shard.partitions();
        int number = leader.partition.number();
        // A key may come back by a second move, after another leader has written it.
        long version = partitions.spanVersion(number);
        return new Reservation(
                token,
                heads,
                elements,
                transaction.time(),
                () -> partitions.spanVersion(number) == version
                        && heads.stream().allMatch(head -> partitions.isIn(number, Key.bytesOfHead(head.bytes()))));
    }

    /// Leaves reserved keys to the hold of the transaction that installs the value.
    static void handOver(Leadership leader, Branch last, List<Needs.Watch> watches) {
        for (Needs.Watch watch : watches) {
            boolean isReserved = leader.shard
                    .reservations()
                    .handOver(
                            watch.head(),
                            watch.token(),
                            () -> !leader.isOver && !last.hold.rows().isEmpty());
            // The reads of the pieces were not confirmed.
            if (isReserved) last.seen = leader.end();
        }
    }

    /// The rows that the next leader holds for an intent. It has no reservations, so it also holds the rows that bury
    /// the intent's values: its sweep waits for these.
    static List<RowKey> rowsOfIntent(Leadership leader, Hold hold, Share share) {
        List<RowKey> rows = new ArrayList<>(hold.rows());
        for (WriteSet.Change change : share.writes().changes()) {
            if (change instanceof WriteSet.Change.Delete(RowKey row)
                    && row.kind() == RowKey.BURIED_SPACE
                    && leader.shard.reservations().isMaking(row)
                    && leader.holds(Rule.INTENT_HOLDS_PIECES)) rows.add(row);
        }
        return rows;
    }

    /// The refusal of a writer whose key a command in pieces keeps.
    static Refusing kept() {
        return new Refusing(
                Why.RESERVED,
                Refusing.later("a command that works in pieces keeps a key").error());
    }

    /// The reserved keys.
    List<RowKey> heads() {
        return reservation.heads();
    }

    /// Checks that rows may be shown without a hold.
    void requireReserved(Needs needs) {
        if (!reservation.isIntact() || !needs.held().stream().allMatch(reservation.heads()::contains))
            throw Refusing.broken();
    }

    /// Appends a piece, once. It is answered once the piece before is committed, so that the log and the coordinator
    /// work at the same time.
    void append(TxnMessage.Piece piece, WriteSet writes) {
        if (!reservation.isIntact()) throw Refusing.broken();
        if (piece.header().step() > step) {
            Partition partition = leader.partition;
            if (partition.isKept() || partition.brake().isOn() || leader.locks().isFrozen())
                throw new Leadership.NoRoom();
            long appended = leader.append(new WriteSet(partition.nextTime(), 0, 0, writes.changes()));
            step = piece.header().step();
            offsetBefore = offset;
            offset = appended;
        }
        TxnMessage.Shown answer = answer(piece.header());
        if (offsetBefore == 0) leader.answer(answer);
        else
            leader.whenCommitted(offsetBefore, Ack.MAJORITY, held -> {
                if (held != null) leader.answer(answer);
            });
    }

    private TxnMessage.Shown answer(TxnMessage.Header header) {
        return new TxnMessage.Shown(header, branch.grant, reservation.generation(), List.of(), List.of(), false);
    }

    /// Ends the reservation. The sweep deletes the pieces, unless a key names them by now.
    void end() {
        leader.shard.reservations().end(reservation);
    }
}
