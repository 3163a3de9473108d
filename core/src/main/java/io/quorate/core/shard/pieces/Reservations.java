package io.quorate.core.shard.pieces;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Holder;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The [Reservation]s in the partitions that a shard leads.
///
/// Writers wait, so that a build ends under any load. Safety does not rest on that: any change of a reserved key ends
/// its reservation, and the build starts again.
public final class Reservations implements PartitionObserver, Holder {
    private final ShardContext shard;

    /// The reservations that have not ended, by each of their heads and first element rows.
    private final Map<RowKey, Reservation> byRow = new LinkedHashMap<>();

    /// The same reservations, and those that have ended while their last transaction holds the keys.
    private final List<Reservation> all = new ArrayList<>();

    Reservations(ShardContext shard) {
        this.shard = shard;
    }

    /// Begins a reservation of keys that the caller holds.
    public void begin(Reservation reservation) {
        for (Reservation each : all) if (each.token == reservation.token) reservation.spared.addAll(each.spared);
        for (RowKey head : reservation.heads) {
            Reservation former = byRow.get(head);
            if (former != null) end(former);
            byRow.put(head, reservation);
        }
        for (RowKey first : reservation.elements) byRow.put(first, reservation);
        all.add(reservation);
    }

    /// Ends a reservation, and wakes the requests that it has held up. May be called again.
    public void end(Reservation reservation) {
        reservation.isOver = true;
        for (RowKey head : reservation.heads) byRow.remove(head, reservation);
        for (RowKey first : reservation.elements) byRow.remove(first, reservation);
        shard.scheduler().wakeSoon(List.copyOf(reservation.heldUp));
        reservation.heldUp.clear();
        forgetEnded();
    }

    private void forgetEnded() {
        all.removeIf(each -> each.isOver && !each.isHeld.getAsBoolean());
    }

    /// True if a key is still reserved under a token.
    public boolean isIntact(RowKey head, long token) {
        Reservation its = byRow.get(head);
        return its != null && its.token == token && its.isIntact();
    }

    /// Leaves a key to the last transaction of its build, if it is reserved under a token.
    ///
    /// @param isHeld true while that transaction holds the key
    /// @return false if the key is not reserved under the token
    public boolean handOver(RowKey head, long token, BooleanSupplier isHeld) {
        Reservation its = byRow.get(head);
        if (its == null || its.token != token) return false;
        its.isHeld = isHeld;
        return true;
    }

    // ---- Requests within one partition ----

    /// Holds a request up if its run would change a reserved key. Reads that delete expired keys pass, and so do
    /// flushes.
    ///
    /// @return whether the run has to be dropped
    boolean holdsUp(Request request, Transaction run, Reply reply) {
        if (byRow.isEmpty() || !request.target().mayWrite() || !shard.rules().hold(Rule.WRITER_AWAITS_BUILD))
            return false;
        Reservation met = reply instanceof Reply.Continued(Continuation rest) ? heldBy(rest) : null;
        if (met == null && !run.isReadOnly()) met = changedBy(run.writeSet());
        if (met == null) return false;
        met.heldUp.add(request.connection());
        request.heldBy(this);
        return true;
    }

    /// A command in pieces and a build that protected the same key would wait for each other.
    private @Nullable Reservation heldBy(Continuation rest) {
        for (Map.Entry<RowKey, Reservation> each : byRow.entrySet()) {
            if (each.getKey().kind() == RowKey.HEAD_SPACE && rest.holds(Key.ofHead(each.getKey())))
                return each.getValue();
        }
        return null;
    }

    private @Nullable Reservation changedBy(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            Reservation its = change instanceof WriteSet.Change.OfRow row ? of(row.key()) : null;
            if (its != null) return its;
        }
        return null;
    }

    /// Some commands change elements and leave the head as it is.
    private @Nullable Reservation of(RowKey row) {
        return byRow.get(row.kind() == RowKey.ELEMENT_SPACE ? Key.generationRow(row) : row);
    }

    /// The connections whose requests wait.
    List<Connection> heldUp() {
        return all.stream().flatMap(each -> each.heldUp.stream()).toList();
    }

    @Override
    public void free(Request request) {
        for (Reservation each : all) each.heldUp.remove(request.connection());
    }

    // ---- The partitions ----

    @Override
    public void wrote(WriteSet writeSet, @Nullable Caller writer) {
        if (all.isEmpty()) return;
        forgetEnded();
        if (!shard.rules().hold(Rule.CHANGE_RESTARTS_BUILD) || writer == null && isSweep(writeSet)) return;
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> {
                    Reservation its = of(row.key());
                    if (its != null) end(its);
                }
                case WriteSet.Change.DeleteRange range -> {
                    for (Reservation each : List.copyOf(all))
                        if (each.heads.stream().anyMatch(head -> isIn(head, range))) end(each);
                }
            }
        }
    }

    /// The sweep deletes the entries that a stream has lost, which are no part of its value any more.
    private static boolean isSweep(WriteSet writeSet) {
        return writeSet.changes().stream()
                .allMatch(change -> change instanceof WriteSet.Change.Delete(RowKey row)
                        && (row.kind() == RowKey.ELEMENT_SPACE || row.kind() == RowKey.BURIED_SPACE));
    }

    private static boolean isIn(RowKey row, WriteSet.Change.DeleteRange range) {
        return range.from().compareTo(row) <= 0 && row.compareTo(range.to()) < 0;
    }

    @Override
    public boolean protects(Key key) {
        Reservation its = byRow.isEmpty() ? null : byRow.get(key.head());
        return its != null && !its.isHeld.getAsBoolean() && shard.rules().hold(Rule.WRITER_AWAITS_BUILD);
    }

    @Override
    public boolean isMaking(RowKey buried) {
        forgetEnded();
        long generation = Key.generationOf(buried);
        return all.stream().anyMatch(each -> each.spared.contains(generation))
                && shard.rules().hold(Rule.UNFINISHED_IS_NOT_SWEPT);
    }
}
