package io.quorate.core.shard.pieces;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Continuation;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The one request that runs in pieces, one per turn, and the line of requests that want to be next.
///
/// Only one such request runs at a time. So their memory is bounded by that of one request, and a write is
/// reported to at most one of them. The requests in line have done nothing yet. The request under way may keep
/// others from writing to its keys; those wait until it is done.
final class LongRun implements PartitionObserver {
    private final Rules rules;
    /// Connection of the request under way; null if there is none. After a wait in line, a connection holds the
    /// place before its first piece.
    private @Nullable Connection holder;
    /// The rest of the request under way; null before its first piece.
    private @Nullable Continuation rest;
    /// Epoch in which the pieces were done.
    private long epoch;

    /// The line: open connections, each at most once.
    private final ArrayDeque<Connection> waiting = new ArrayDeque<>();
    /// Connections whose requests would write to keys of the request under way, each at most once.
    private final Set<Connection> heldUp = new LinkedHashSet<>();
    /// True while the requests that were held up go first, before another request may hold their keys.
    private boolean isRecess;

    LongRun(Rules rules) {
        this.rules = rules;
    }

    /// The rest of a connection's request; null if its first piece is still to be done. Pieces of another reign
    /// may be lost, so the request then starts again.
    ///
    /// @param now the epoch of the request's partition
    @Nullable
    Continuation restOf(Connection connection, long now) {
        return isHeldBy(connection) && epoch == now ? rest : null;
    }

    /// True from the first piece of a request to its end.
    boolean isUnderWay() {
        return rest != null;
    }

    /// Takes the place for a connection, or puts the connection in line for it.
    ///
    /// @return whether the connection has the place
    boolean take(Connection connection) {
        if (holder == null && !isRecess) holder = connection;
        if (isHeldBy(connection)) return true;
        waiting.add(connection);
        return false;
    }

    /// Keeps the rest of the request under way after a piece.
    ///
    /// @param now the epoch of the request's partition
    void goOn(Continuation left, long now) {
        rest = left;
        epoch = now;
    }

    /// Holds a connection's request up if it may write to a key that the request under way protects.
    ///
    /// @param written the keys that the request may write to
    /// @return whether the request has to wait
    boolean holdsUp(Connection connection, Supplier<List<Key>> written) {
        return holdsUpIf(connection, underWay -> written.get().stream().anyMatch(underWay::holds));
    }

    /// As [#holdsUp], for the changes of a run. A script may write to keys that it has not named.
    boolean holdsUpRun(Connection connection, Transaction run) {
        return holdsUpIf(
                connection,
                underWay -> run.writeSet().changes().stream()
                        .anyMatch(
                                change -> change instanceof WriteSet.Change.OfRow row && underWay.holdsRow(row.key())));
    }

    private boolean holdsUpIf(Connection connection, Predicate<Continuation> isDisturbed) {
        Continuation underWay = rest;
        if (underWay == null || isHeldBy(connection) || !rules.hold(Rule.BUILT_FROM_ONE_STATE)) return false;
        if (!underWay.holdsKeys() || !isDisturbed.test(underWay)) return false;
        heldUp.add(connection);
        return true;
    }

    /// Ends a connection's request. If it held the place, the next in line gets it, but requests that were held
    /// up go first: see [#resume].
    ///
    /// @return the connections to continue now
    List<Connection> leave(Connection connection) {
        if (!isHeldBy(connection)) return List.of();
        rest = null;
        holder = null;
        if (heldUp.isEmpty()) return next();
        isRecess = true;
        List<Connection> writers = List.copyOf(heldUp);
        heldUp.clear();
        return writers;
    }

    /// The connections of the request under way, and of those that wait for it.
    List<Connection> connections() {
        List<Connection> all = new ArrayList<>(waiting);
        all.addAll(heldUp);
        if (holder != null) all.add(holder);
        return all;
    }

    /// True while the place stays free for the requests that were held up.
    boolean isInRecess() {
        return isRecess;
    }

    /// Gives the place to the next in line, after the requests that were held up have run.
    ///
    /// @return the connections to continue now
    List<Connection> resume() {
        if (!isRecess) return List.of();
        isRecess = false;
        return next();
    }

    private List<Connection> next() {
        holder = waiting.poll();
        return holder == null ? List.of() : List.of(holder);
    }

    /// Removes a connection from the place and from the line.
    ///
    /// @return as [#leave]
    List<Connection> forget(Connection connection) {
        waiting.remove(connection);
        heldUp.remove(connection);
        return leave(connection);
    }

    @SuppressWarnings("ReferenceEquality") // a connection is itself
    private boolean isHeldBy(Connection connection) {
        return holder == connection;
    }

    /// True if the request under way protects a key from writes.
    @Override
    public boolean protects(Key key) {
        return rest != null && rest.holdsKeys() && rest.holds(key) && rules.hold(Rule.BUILT_FROM_ONE_STATE);
    }

    /// True if the elements of a buried generation are still being written, and so must not be swept.
    @Override
    public boolean isMaking(RowKey buried) {
        return rest != null && rules.hold(Rule.UNFINISHED_IS_NOT_SWEPT) && rest.isMaking(buried);
    }

    /// Reports a write to the request under way.
    @Override
    public void wrote(WriteSet writeSet, @Nullable Caller writer) {
        if (rest != null && rules.hold(Rule.LISTING_KEEPS_UP)) rest.wrote(writeSet);
    }
}
