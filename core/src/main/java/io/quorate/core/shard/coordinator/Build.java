package io.quorate.core.shard.coordinator;

import io.quorate.core.collection.Making;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.Generations;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A value that is too large for one transaction, and is built in pieces in the partition of its key. A reply from
/// large collections is built in the same way, without any write.
///
/// 1. The attempt that has found the value too large turns its holds into reservations.
/// 2. Each piece reads some elements, and writes its rows under a generation that no key names.
/// 3. Another attempt holds the keys, checks the reservations, and runs the last piece, which installs the value.
///
/// For a `MULTI` or a script, step 2 does all pieces, and step 3 runs the whole request again: see [Prebuilt]. If that
/// run orders a further value, its build takes the reservations over.
final class Build {
    private static final byte[] NO_BYTES = {};

    private final Attempt attempt;
    private final RemoteRows rows;
    private final long token;
    private final List<RowKey> heads;
    private final int home;

    /// The generation of the new value.
    private long generation = Head.NO_GENERATION;

    /// The rest of the command; null before its first piece.
    private @Nullable Continuation rest;

    /// The earlier build of the same request, until this one has the reservations.
    private @Nullable Build former;

    /// @param attempt holds the rows
    /// @param token a random number
    Build(
            Attempt attempt,
            RemoteRows rows,
            Collection<RowKey> held,
            Key destination,
            long token,
            @Nullable Build former) {
        this.attempt = attempt;
        this.rows = rows;
        this.former = former;
        this.token = former == null ? token : former.token;
        heads = held.stream().filter(row -> row.kind() == RowKey.HEAD_SPACE).toList();
        home = rows.partitionOf(destination.head());
    }

    /// The attempt that has the reservations.
    Attempt attempt() {
        return attempt;
    }

    /// The partition of the new value.
    int home() {
        return home;
    }

    @Nullable
    Continuation rest() {
        return rest;
    }

    /// Turns the holds into reservations.
    void reserve(Runnable then) {
        attempt.askEach(
                attempt.parts(),
                0,
                (header, grant) -> new TxnMessage.Reserve(header, grant, token),
                (part, shown) -> {
                    if (part.number == home) generation = shown.time();
                },
                () -> {
                    if (former != null) former.abort();
                    former = null;
                    then.run();
                });
    }

    /// Gives up the reservations.
    void abort() {
        attempt.abort();
        if (former != null) former.abort();
    }

    /// Has the next run build its collection under the reserved generation.
    void offerGeneration() {
        rows.offerGeneration(home, generation);
    }

    /// Runs a piece of an order on the state of the dropped run, and has the home append its rows.
    void runPiece(Prebuilt.Order order, Making left, Consumer<Making.Progress> then) {
        Transaction run = order.run();
        long standIn = rows.standIn(home, generation);
        List<WriteSet.Change> changes = new ArrayList<>();
        run.buildUnder(standIn);
        BooleanSupplier undo = run.beginUndoable();
        Making.Progress progress;
        try {
            progress = left.next(run, order.pieceCountMax());
            run.forEachChange(
                    order.key().buried(standIn), change -> changes.add(Generations.map(change, _ -> generation)));
        } finally {
            var _ = undo.getAsBoolean();
        }
        if (!changes.isEmpty()) changes.add(new WriteSet.Change.Put(order.key().buried(generation), NO_BYTES));
        rows.fetched().dropElements();
        attempt.keepOnly(0);
        append(changes, () -> then.accept(progress));
    }

    /// Has the home append the rows of a piece. Other writes of the run are left out: they delete expired keys, which
    /// the last transaction finds again.
    ///
    /// @param left the rest of the command after the piece
    void append(Execution piece, Continuation left, Runnable then) {
        Share all = rows.shares(piece.transaction()).get(home);
        List<WriteSet.Change> changes = all == null
                ? List.of()
                : all.writes().changes().stream().filter(this::isOfNewValue).toList();
        rows.forgetElements(piece.transaction());
        attempt.keepOnly(left.keptBytes());
        append(changes, () -> {
            if (!changes.isEmpty()) rows.withdrawGeneration();
            piece.takeEffect();
            rest = left;
            then.run();
        });
    }

    private void append(List<WriteSet.Change> changes, Runnable then) {
        var writes = new WriteSet(0, 0, 0, changes);
        var share = new Share(writes, 0, DatabaseCounts.NONE, 0);
        attempt.askEach(
                attempt.parts().stream()
                        .filter(part -> part.number == home && !changes.isEmpty())
                        .toList(),
                writes.bytes(),
                (header, grant) -> new TxnMessage.Piece(header, grant, share),
                (_, _) -> {},
                then);
    }

    private boolean isOfNewValue(WriteSet.Change change) {
        return change instanceof WriteSet.Change.OfRow row
                && Generations.isInKey(row.key())
                && Key.generationOf(row.key()) == generation;
    }

    /// Prepares the attempt that installs the value: it checks the reservations like watches.
    ///
    /// @param last has all keys among its needs, and no rows yet
    void watchIn(RemoteRows last, SortedMap<Integer, Needs> wanted) {
        last.takeStandIns(rows);
        for (RowKey head : heads)
            Objects.requireNonNull(wanted.get(last.partitionOf(head))).watches().add(new Needs.Watch(head, token));
    }
}
