package io.quorate.core.shard.hold;

import io.quorate.core.store.RowGate;
import io.quorate.core.store.RowKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The locks of a partition, in the memory of its leader.
///
/// Transactions over several partitions hold locks. A request within the partition takes none: it passes a [RowGate],
/// and if that stops it, waits in the same queues and runs when it is first in all of them.
public final class LockTable {
    /// The holds that stop a run.
    public enum Access {
        /// Reads of weaker levels: none, unless the run deletes an expired key.
        STALE,
        /// Those that may write what the run reads.
        READ,
        /// All on the rows that the run uses.
        WRITE
    }

    /// The result of a claim.
    public enum Outcome {
        GRANTED,
        WAITING,
        /// Nothing was claimed.
        CONFLICT
    }

    /// A request that waits, and since when.
    private record Waiter(Consumer<Boolean> then, long sinceNanos) {}

    private final Lock whole = new Lock(RowGate.ALL_KEYS);
    private final Map<RowKey, Lock> locks = new LinkedHashMap<>();
    /// The open holds, oldest first.
    private final Set<Hold> holds = new LinkedHashSet<>();
    /// The requests that wait, oldest first.
    private final Map<Claim, Waiter> waiters = new LinkedHashMap<>();
    /// Claims that have all their locks, and do not know it yet.
    private final ArrayDeque<Claim> ready = new ArrayDeque<>();

    private long lastNumber;
    private int pauseCount;
    private boolean isTelling;
    /// True while a new leader does not know the holds of inherited intents: any row may be held.
    private boolean isUnknown;

    // ---- Reigns ----

    /// Stops all requests until [#restored].
    public void restoring() {
        isUnknown = true;
    }

    /// Lets requests go on, now that the inherited intents have their holds.
    public void restored() {
        isUnknown = false;
        endWaits().run();
    }

    /// Forgets all holds, because the reign is over.
    ///
    /// @return wakes the requests that have waited
    public Runnable clear() {
        isUnknown = false;
        Runnable waking = endWaits();
        for (Hold hold : holds) hold.claims.forEach(this::withdraw);
        holds.clear();
        locks.clear();
        ready.clear();
        pauseCount = 0;
        return waking;
    }

    private Runnable endWaits() {
        List<Waiter> ended = List.copyOf(waiters.values());
        waiters.keySet().forEach(this::withdraw);
        waiters.clear();
        return () -> ended.forEach(waiter -> waiter.then().accept(true));
    }

    // ---- Requests within the partition ----

    /// The gate for a run that begins now; null if nothing is held.
    public @Nullable RowGate gate(Access access) {
        return holds.isEmpty() && !isUnknown ? null : new Gate(access);
    }

    private final class Gate implements RowGate {
        private final Access access;

        Gate(Access access) {
            this.access = access;
        }

        @Override
        public boolean stops(RowKey row, boolean isWrite) {
            return (isWrite || access != Access.STALE || isFrozen()) && isHeld(row, isWrite || access == Access.WRITE);
        }

        @Override
        public long oldestWriteTime() {
            return LockTable.this.oldestWriteTime();
        }
    }

    /// See [RowGate#oldestWriteTime].
    public long oldestWriteTime() {
        return holds.stream()
                .filter(hold -> hold.kind() == Hold.Kind.WRITE && !hold.claims.isEmpty())
                .mapToLong(Hold::time)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /// True while a [Hold.Kind#FREEZE] is granted.
    public boolean isFrozen() {
        return whole.owner != null && whole.owner.kind() == Hold.Kind.FREEZE;
    }

    private boolean isAllExclusive() {
        return LockMode.EXCLUSIVE.isIn(whole.held);
    }

    /// True if a hold keeps others from reading or from writing a row, which may be one of those of [RowGate].
    public boolean isHeld(RowKey row, boolean isWrite) {
        if (isUnknown || isAllExclusive()) return true;
        if (row.space() == RowKey.META_SPACE) {
            if (row.equals(RowGate.ANY_WRITE)) return !LockMode.INTENDS_EXCLUSIVE.fits(whole.held);
            return !(isWrite ? LockMode.EXCLUSIVE : LockMode.SHARED).fits(whole.held);
        }
        Lock lock = locks.get(row);
        return lock != null && !(isWrite ? LockMode.EXCLUSIVE : LockMode.SHARED).fits(lock.held);
    }

    /// The rows of the prepared transactions; all keys if these are not known yet.
    public List<RowKey> preparedRows() {
        if (isUnknown) return List.of(RowGate.ALL_KEYS);
        return holds.stream()
                .filter(Hold::isPrepared)
                .flatMap(hold -> hold.rows.stream())
                .toList();
    }

    /// Has a request wait until some rows are free. Later claims wait behind it.
    ///
    /// @param rows at least one of them is [held][#isHeld]
    /// @param then runs the request, or receives false if it has waited too long; never from inside this call
    public void await(Collection<RowKey> rows, long nowNanos, Consumer<Boolean> then) {
        var claim = new Claim(null, () -> then.accept(true));
        waiters.put(claim, new Waiter(then, nowNanos));
        if (isUnknown) return;
        if (rows.contains(RowGate.ALL_KEYS)) join(claim, whole, LockMode.EXCLUSIVE);
        else if (rows.contains(RowGate.ANY_WRITE)) join(claim, whole, LockMode.INTENDS_EXCLUSIVE);
        else if (isAllExclusive()) join(claim, whole, LockMode.INTENDS_SHARED);
        for (RowKey row : rows) if (row.space() != RowKey.META_SPACE) join(claim, lockOf(row), LockMode.EXCLUSIVE);
    }

    /// Ends the waits of requests that began before a time.
    public void giveUp(long beforeNanos) {
        while (!waiters.isEmpty()) {
            Map.Entry<Claim, Waiter> first = waiters.entrySet().iterator().next();
            if (first.getValue().sinceNanos() - beforeNanos >= 0) return;
            waiters.remove(first.getKey());
            withdraw(first.getKey());
            promote(first.getKey());
            first.getValue().then().accept(false);
            tell();
        }
    }

    /// Number of requests that wait.
    public int waiterCount() {
        return waiters.size();
    }

    // ---- Transactions ----

    /// A hold without locks.
    public Hold open(Hold.Kind kind) {
        var hold = new Hold(++lastNumber, kind);
        holds.add(hold);
        if (isOfAll(kind)) pauseCount++;
        return hold;
    }

    private static boolean isOfAll(Hold.Kind kind) {
        return kind == Hold.Kind.PAUSE || kind == Hold.Kind.FREEZE;
    }

    /// True while a pause or a freeze is held or waited for.
    public boolean isPausing() {
        return pauseCount > 0;
    }

    /// Adds locks to a hold that does not wait.
    ///
    /// @param rows may contain rows that the hold has already. Only the first claim may have the row that stands
    ///     for all keys: a later change of the partition's mode could end in a deadlock
    /// @param mayWait false if the claim may wait only for prepared transactions
    /// @param then runs when a claim that has waited is granted
    public Outcome claim(Hold hold, Collection<RowKey> rows, boolean mayWait, Runnable then) {
        LockMode mode = hold.kind() == Hold.Kind.WRITE ? LockMode.EXCLUSIVE : LockMode.SHARED;
        if (hold.isWhole()) return Outcome.GRANTED;
        boolean isFirst = hold.claims.isEmpty();
        boolean isWhole = isFirst && rows.contains(RowGate.ALL_KEYS);
        LockMode ofWhole = switch (hold.kind()) {
            case READ -> isWhole ? mode : LockMode.INTENDS_SHARED;
            case WRITE -> isWhole ? mode : LockMode.INTENDS_EXCLUSIVE;
            case PAUSE -> LockMode.SHARED;
            case FREEZE -> LockMode.EXCLUSIVE;
        };
        if (!mayWait && (isFirst && !whole.isFreeFor(ofWhole) || !isWhole && hasConflict(hold, rows, mode)))
            return Outcome.CONFLICT;
        var claim = new Claim(hold, then);
        if (isFirst) join(claim, whole, ofWhole);
        if (isWhole) hold.rows.add(RowGate.ALL_KEYS);
        else for (RowKey row : rows) if (hold.rows.add(row)) join(claim, lockOf(row), mode);
        if (claim.places.isEmpty()) return Outcome.GRANTED;
        hold.claims.add(claim);
        if (claim.missing > 0) return Outcome.WAITING;
        complete(claim);
        return Outcome.GRANTED;
    }

    private boolean hasConflict(Hold hold, Collection<RowKey> rows, LockMode mode) {
        for (RowKey row : rows) {
            Lock lock = locks.get(row);
            if (lock != null && !lock.isFreeFor(mode) && !lock.isFreeSoon() && !hold.rows.contains(row)) return true;
        }
        return false;
    }

    /// Frees the locks of a hold, which stays open.
    ///
    /// @param first runs before those that have waited
    public void unlock(Hold hold, Runnable first) {
        List<Claim> claims = new ArrayList<>(hold.claims);
        hold.claims.clear();
        hold.rows.clear();
        claims.forEach(this::withdraw);
        claims.forEach(this::promote);
        first.run();
        tell();
    }

    /// Frees the locks of a hold, and forgets it.
    public void close(Hold hold, Runnable first) {
        if (!holds.remove(hold)) return;
        if (isOfAll(hold.kind())) pauseCount--;
        unlock(hold, first);
    }

    /// A mark for [#isPast]; negative while the inherited holds are not known.
    public long mark() {
        return isUnknown ? -1 : lastNumber;
    }

    /// True if all holds that were open at a mark are closed.
    public boolean isPast(long mark) {
        return mark >= 0 && (holds.isEmpty() || holds.iterator().next().number > mark);
    }

    // ---- Queues ----

    private Lock lockOf(RowKey row) {
        return locks.computeIfAbsent(row, Lock::new);
    }

    private static void join(Claim claim, Lock lock, LockMode mode) {
        var place = new Claim.Place(claim, lock, mode);
        claim.places.add(place);
        lock.join(place);
    }

    private static void complete(Claim claim) {
        claim.isComplete = true;
        for (Claim.Place place : claim.places) {
            place.lock.held[place.mode.index()]++;
            if (place.mode == LockMode.EXCLUSIVE) place.lock.owner = claim.hold;
        }
    }

    private void withdraw(Claim claim) {
        claim.isWithdrawn = true;
        for (Claim.Place place : claim.places) {
            place.lock.leave(place);
            if (!claim.isComplete) continue;
            place.lock.held[place.mode.index()]--;
            place.lock.owner = null;
        }
    }

    private void promote(Claim withdrawn) {
        for (Claim.Place place : withdrawn.places) {
            Lock lock = place.lock;
            lock.promote(ready::add);
            if (lock.isFreeFor(LockMode.EXCLUSIVE)) locks.remove(lock.row, lock);
        }
    }

    /// Tells the owners of the ready claims, one after the other. Each may claim and unlock meanwhile.
    private void tell() {
        if (isTelling) return;
        isTelling = true;
        for (Claim next; (next = ready.poll()) != null; ) {
            if (next.isWithdrawn) continue;
            if (next.hold == null) {
                waiters.remove(next);
                withdraw(next);
                promote(next);
            } else {
                complete(next);
            }
            next.then.run();
        }
        isTelling = false;
    }
}
