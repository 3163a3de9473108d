package io.quorate.sim.cluster.lock;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.lock.LockRow;
import io.quorate.core.log.Entry;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OwnRecords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The committed records of locks and of their fenced writes, checked as they are committed.
///
/// Leases are measured by true time, from the moment when a leader executed the request.
final class LockLog {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// More than a monotonic clock gains in the longest lease.
    private static final long DRIFT_NANOS = 5 * NANOS_PER_MILLI;

    /// More than two right clocks differ by, with their drift during a run.
    private static final long SKEW_NANOS = 200 * NANOS_PER_MILLI;

    /// A lock, and two keys that are written only under its fence. Their values are `token/number`.
    enum Lock {
        /// No client waits for this lock, so nil means that it is held.
        TRIED("a"),
        /// Some clients wait for this lock. Their leases have odd lengths, all others even ones.
        AWAITED("b"),
        /// This lock is taken just before a fault.
        RUSHED("c");

        final String key;
        final String first;
        final String second;

        Lock(String tag) {
            key = "j:{" + tag + "}lock";
            first = "j:{" + tag + "}first";
            second = "j:{" + tag + "}second";
        }
    }

    /// The execution of a request that gave a lease.
    ///
    /// @param waitingEpoch the newest reign in which a client began to wait at that leader, and still did; else 0
    private record Executed(long nanos, long waitingEpoch) {}

    /// A committed lease.
    private record Lease(long beginNanos, long lengthMillis, long stampMillis, long epoch) {
        long endNanos() {
            return beginNanos + lengthMillis * NANOS_PER_MILLI;
        }
    }

    /// The committed state of a lock, and its past.
    private static final class State {
        long token;
        long epoch;

        /// Null if the lock was released.
        @Nullable
        Lease lease;

        final List<Lease> leases = new ArrayList<>();
        final Set<Long> tokens = new TreeSet<>();
    }

    private final ClusterRun<NodeProcess> run;
    private final boolean areClocksRight;
    private final Map<Lock, State> states = new EnumMap<>(Lock.class);
    private final Map<RowKey, Lock> locks = new TreeMap<>();
    private final Map<RowKey, Lock> fencedKeys = new TreeMap<>();

    /// By the value of the lock's row.
    private final Map<String, Executed> executions = new TreeMap<>();

    private final Set<String> values = new TreeSet<>();

    private final OwnRecords own;

    private final Map<PartitionId, Integer> moveCounts = new TreeMap<>();

    /// Numbers in the place of epochs, for all partitions. A move ends a reign, too.
    private final Map<String, Long> reigns = new TreeMap<>();

    LockLog(ClusterRun<NodeProcess> run, boolean areClocksRight) {
        this.run = run;
        own = new OwnRecords(run);
        this.areClocksRight = areClocksRight;
        for (Lock lock : Lock.values()) {
            states.put(lock, new State());
            locks.put(KeptRows.lock(0, bytes(lock.key)), lock);
            fencedKeys.put(Key.of(bytes(lock.first)).head(), lock);
            fencedKeys.put(Key.of(bytes(lock.second)).head(), lock);
        }
        run.onWrites(this::committed);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private State stateOf(Lock lock) {
        return Objects.requireNonNull(states.get(lock));
    }

    // ---- Records ----

    /// A leader has executed a request. Its record may never be committed.
    ///
    /// @param waitingEpochs see [Executed#waitingEpoch]
    void executed(WriteSet writes, ToLongFunction<Lock> waitingEpochs) {
        for (WriteSet.Change change : writes.changes()) {
            if (!(change instanceof WriteSet.Change.Put put)) continue;
            Lock lock = locks.get(put.key());
            if (lock == null) continue;
            var executed = new Executed(run.nowNanos(), waitingEpochs.applyAsLong(lock));
            executions.put(HexFormat.of().formatHex(put.value()), executed);
        }
    }

    private void committed(PartitionId partition, Entry entry, WriteSet writes) {
        if (!own.has(writes)) {
            moveCounts.merge(partition, 1, Integer::sum);
            return;
        }
        String reign = partition + " " + entry.epoch() + " " + moveCounts.get(partition);
        long stampMillis = HybridTime.millis(writes.time());
        for (WriteSet.Change change : writes.changes()) {
            if (!(change instanceof WriteSet.Change.OfRow row)) continue;
            Lock lock = locks.get(row.key());
            Lock fence = fencedKeys.get(row.key());
            if (change instanceof WriteSet.Change.Put put) {
                if (lock != null)
                    changed(lock, put.value(), stampMillis, reigns.computeIfAbsent(reign, _ -> reigns.size() + 1L));
                if (fence != null) written(fence, Head.decode(put.value()).value());
            } else if (lock != null) {
                forgotten(lock, stampMillis);
            }
        }
    }

    private void written(Lock fence, byte[] bytes) {
        String value = new String(bytes, StandardCharsets.UTF_8);
        values.add(value);
        long newest = stateOf(fence).token;
        if (!value.startsWith(newest + "/")) {
            run.violate("the fenced write " + value + " is applied after " + fence.key + " gave out " + newest);
        }
    }

    private void forgotten(Lock lock, long stampMillis) {
        State state = stateOf(lock);
        Lease lease = state.lease;
        long usedMillis = Math.max(state.token, lease == null ? 0 : lease.stampMillis() + lease.lengthMillis());
        if (stampMillis <= usedMillis + LockRow.REMEMBERED_MILLIS) run.violate(lock.key + " is forgotten too early");
        state.lease = null;
    }

    private void changed(Lock lock, byte[] value, long stampMillis, long epoch) {
        State state = stateOf(lock);
        LockRow row = LockRow.decode(value);
        if (row.token() < state.token) run.violate(lock.key + " gives out " + row.token() + " after " + state.token);
        LockRow.Lease given = row.lease();
        Lease lease = null;
        if (given != null) {
            Executed executed =
                    Objects.requireNonNull(executions.get(HexFormat.of().formatHex(value)));
            lease = new Lease(executed.nanos(), given.lengthMillis(), stampMillis, epoch);
            state.leases.add(lease);
            if (row.token() > state.token) taken(lock, row.token(), lease, executed);
            else if (epoch != state.epoch) run.count("a lease is renewed in another reign");
        }
        state.token = row.token();
        state.epoch = epoch;
        state.lease = lease;
        state.tokens.add(row.token());
    }

    private void taken(Lock lock, long token, Lease lease, Executed executed) {
        if (token > lease.stampMillis()) run.count("a token is ahead of the clock");
        if (lease.lengthMillis() % 2 == 0 && executed.waitingEpoch() == lease.epoch()) {
            run.violate("the token " + token + " of " + lock.key + " goes to a newcomer, while a client waits");
        }
        Lease former = stateOf(lock).lease;
        if (former == null) return;
        long earlyNanos = former.endNanos() - lease.beginNanos();
        boolean isInherited = former.epoch() != lease.epoch();
        if (isInherited) run.count("a lease of an earlier reign ends");
        if (earlyNanos <= (isInherited && areClocksRight ? SKEW_NANOS : DRIFT_NANOS)) return;
        if (isInherited && !areClocksRight && lease.stampMillis() > former.stampMillis() + former.lengthMillis()) {
            run.count("a clock that is ahead ends the lease of an earlier reign");
        } else {
            run.violate("the token " + token + " of " + lock.key + " is given out " + earlyNanos / NANOS_PER_MILLI
                    + " ms before the end of " + former);
        }
    }

    // ---- Questions ----

    /// The epoch of the lock's newest committed record; 0 if there is none.
    long epochOf(Lock lock) {
        return stateOf(lock).epoch;
    }

    boolean hasToken(Lock lock, long token) {
        return stateOf(lock).tokens.contains(token);
    }

    /// True if a fenced write of that value is committed.
    boolean hasValue(String value) {
        return values.contains(value);
    }

    /// False if all leases of a lock were over, or had not begun, between two moments. With wrong clocks a lease of an
    /// earlier reign may last longer.
    boolean mayBeHeld(Lock lock, long fromNanos, long toNanos) {
        return !areClocksRight
                || stateOf(lock).leases.stream()
                        .anyMatch(lease -> lease.beginNanos() <= toNanos && fromNanos <= lease.endNanos() + SKEW_NANOS);
    }
}
