package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.Generations;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnMessage;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// A value that is too large for one transaction, and is built in pieces in the partition of its key. A reply from
/// large collections is built in the same way, without any write.
///
/// 1. The attempt that has found the value too large turns its holds into reservations.
/// 2. Each piece reads some elements, and writes its rows under a generation that no key names.
/// 3. Another attempt holds the keys, checks the reservations, and runs the last piece, which installs the value.
final class Build {
    private final Attempt attempt;
    private final RemoteRows rows;
    private final long token;
    private final List<RowKey> heads;
    private final int home;

    /// The generation of the new value.
    private long generation = Head.NO_GENERATION;

    /// The rest of the command; null before its first piece.
    private @Nullable Continuation rest;

    /// @param attempt holds the rows
    /// @param token a random number
    Build(Attempt attempt, RemoteRows rows, Collection<RowKey> held, Key destination, long token) {
        this.attempt = attempt;
        this.rows = rows;
        this.token = token;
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
                    rows.offerGeneration(home, generation);
                    then.run();
                });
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
        var writes = new WriteSet(0, 0, 0, changes);
        var share = new Share(writes, 0, DatabaseCounts.NONE, all == null ? List.of() : all.forms());
        rows.forgetElements(piece.transaction());
        attempt.keepOnly(left.keptBytes());
        attempt.askEach(
                attempt.parts().stream()
                        .filter(part -> part.number == home && !changes.isEmpty())
                        .toList(),
                writes.bytes(),
                (header, grant) -> new TxnMessage.Piece(header, grant, share),
                (_, _) -> {},
                () -> {
                    if (!changes.isEmpty()) rows.withdrawGeneration();
                    piece.takeEffect();
                    rest = left;
                    then.run();
                });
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
