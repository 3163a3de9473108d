package io.quorate.core.shard.partition;

import io.quorate.core.commitlog.Room;
import io.quorate.core.shard.env.Lifecycle;
import io.quorate.core.shard.gc.SweepPlan;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyChanges;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import org.jspecify.annotations.Nullable;

/// Deletes data that no request touches, through requests of the shard's own, one step of a [SweepPlan] at a
/// time.
///
/// A step reads and writes as a client's request does. It never waits for room: clients' writes come first, and
/// the next sweep begins where this one has stopped.
public final class Sweep {
    private final Lifecycle lifecycle;
    private final Demand demand;
    private final Partition partition;
    private final SweepPlan plan;
    private final Backpressure backpressure;
    private final KeyspaceCounts keyspaceCounts;
    private boolean isUnderWay;

    public Sweep(
            Lifecycle lifecycle,
            Partition partition,
            SweepPlan plan,
            boolean isSynced,
            Backpressure backpressure,
            KeyspaceCounts keyspaceCounts) {
        this.lifecycle = lifecycle;
        this.partition = partition;
        this.plan = plan;
        // No client waits for a deletion, so none has to be acknowledged early.
        demand = new Demand(Ack.MAJORITY, isSynced, true);
        this.backpressure = backpressure;
        this.keyspaceCounts = keyspaceCounts;
    }

    /// Starts the work that is due, unless a sweep is under way. Called where [Partition#takesWrites]: only the leader
    /// sweeps.
    ///
    /// @param nowMillis the partition's time
    public void tick(long nowMillis) {
        if (!isUnderWay) goOn(plan.next(nowMillis));
    }

    private void goOn(@Nullable Scan step) {
        isUnderWay = step != null;
        if (step != null) attempt(step, new Fetches.Reader());
    }

    private void attempt(Scan step, Fetches.Reader reader) {
        if (!lifecycle.isServing()) return;
        if (!partition.takesWrites()) {
            rest(reader);
            return;
        }
        Transaction transaction = partition.begin(reader.rows());
        long nowMillis = transaction.nowMillis();
        Page page;
        try {
            page = transaction.scan(step);
            plan.carryOut(page, transaction);
        } catch (NotResidentException missing) {
            partition.fetch(reader, missing, error -> {
                if (error == null) {
                    attempt(step, reader);
                } else {
                    rest(reader);
                }
            });
            return;
        }
        if (!transaction.isReadOnly()) {
            WriteSet writeSet = transaction.writeSet();
            if (backpressure.room(writeSet) != Room.READY) {
                rest(reader);
                return;
            }
            partition.append(writeSet, demand);
            keyspaceCounts.ran(transaction);
            announce(transaction.takeChanges(), transaction.events());
        }
        boolean hasWaited = !reader.rows().equals(Fetched.NOTHING);
        reader.release();
        Scan next = plan.next(page, nowMillis);
        // Steps on cached rows would otherwise keep the turn until the sweep is over.
        if (hasWaited || next == null) goOn(next);
        else partition.inNextTurn(() -> goOn(next));
    }

    private static void announce(KeyChanges changes, KeyEvents events) {
        for (Key key : changes.expired()) events.happened(KeyEvents.Type.EXPIRED, "expired", key);
        for (Key key : changes.withExpiredFields()) events.happened(KeyEvents.Type.HASH, "hexpired", key);
        for (KeyChanges.Change change : changes.changes()) {
            if (!change.exists()) events.happened(KeyEvents.Type.GENERIC, "del", change.key());
        }
    }

    /// Ends the sweep, because the step cannot be done now. The next sweep begins with the same step.
    private void rest(Fetches.Reader reader) {
        reader.release();
        plan.abandon();
        isUnderWay = false;
    }
}
