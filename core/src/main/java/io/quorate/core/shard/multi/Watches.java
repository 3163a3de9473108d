package io.quorate.core.shard.multi;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Refusal;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The connections that watch each key: optimistic locking, as Redis's `WATCH`.
///
/// A watch is *broken* if its key has changed, and *lost* if this shard may not see all writes to its key. Before a
/// planned change, the key's next leader [adopts][#adopt] the watch. A transaction over partitions finds it there by
/// its token.
public final class Watches implements PartitionObserver {
    /// Time for which a watch without a connection is kept. Nobody reports its end.
    private static final long ADOPTED_NANOS = 60_000_000_000L;

    /// Most memory of such watches in a shard: some 30,000 keys. One hand-over or move carries up to a quarter of it.
    private static final long ADOPTED_BYTES_MAX = 16 << 20;

    private static final long CARRIED_BYTES_MAX = ADOPTED_BYTES_MAX / 4;

    /// A watch or wait of so many keys is never refused for lack of memory.
    private static final int FEW = 16;

    /// The watches that are not lost.
    private final Map<RowKey, Set<MultiState>> watchers = new LinkedHashMap<>();

    /// The watches without a connection, oldest first.
    private final SequencedMap<MultiState, CarriedWatch> adopted = new LinkedHashMap<>();

    private final ShardEnv env;
    private final Partitions partitions;
    private final ReplyMemory replies;
    private final Rules rules;
    private long adoptedBytes;
    /// Memory of all watches, lost and adopted ones too.
    private long bytes;

    public Watches(ShardEnv env, Partitions partitions, ReplyMemory replies, Rules rules) {
        this.env = env;
        this.partitions = partitions;
        this.replies = replies;
        this.rules = rules;
    }

    /// Memory of a watch, or of a wait for a key.
    public static long bytesOf(RowKey head) {
        return Connection.NAME_BYTES + 2L * head.bytes().length;
    }

    /// True if a leader may take a forwarded watch or wait. Each node bounds only those of its own clients, and
    /// those of all nodes may meet at one leader. The shard's memory for clients is twice that for replies.
    ///
    /// @param heldBytes the memory of all watches, or of all waits
    public static boolean hasRoom(int keyCount, long heldBytes, ReplyMemory replies) {
        return keyCount <= FEW || heldBytes <= 2 * replies.bytesMax();
    }

    /// @throws Refusal if a forwarded `WATCH` finds no room
    void checkRoom(Connection connection, int keyCount) {
        if (!connection.isNode() || hasRoom(keyCount, bytes, replies)) return;
        throw new Refusal("OVERLOADED the leader of these keys has no memory for more watches (limits.clients-bytes):"
                + " watch fewer keys, or try again later");
    }

    /// @param exists whether the key exists: a missing key does not change when all keys are deleted
    void watch(MultiState state, RowKey head, boolean exists, long token, int partition) {
        add(state, head, new MultiState.Watch(exists, token, partition, () -> true));
    }

    private void add(MultiState state, RowKey head, MultiState.Watch watch) {
        if (!state.watches(head, watch)) return;
        bytes += bytesOf(head);
        watchers.computeIfAbsent(head, _ -> new LinkedHashSet<>()).add(state);
    }

    /// True if a key's leaders have watched it since the `WATCH` with a token, and it has not changed.
    public boolean isIntact(RowKey head, long token) {
        for (MultiState state : watchers.getOrDefault(head, Collections.emptySet())) {
            MultiState.Watch watch = state.watched.get(head);
            if (watch != null && watch.token() == token && isHere(head, watch)) return !state.isWatchBroken;
        }
        return false;
    }

    /// True if no key of a connection is known to have changed, but only their present leaders can tell.
    public boolean isLost(MultiState state) {
        if (state.isWatchBroken) return false;
        for (var each : state.watched.entrySet()) if (!isHere(each.getKey(), each.getValue())) return true;
        return state.isWatchLost;
    }

    private boolean isHere(RowKey head, MultiState.Watch watch) {
        return watch.hasArrived().getAsBoolean() && isIn(watch.partition(), head);
    }

    private boolean isIn(int partition, RowKey head) {
        try {
            return partitions.isIn(partition, Key.bytesOfHead(head.bytes()));
        } catch (Refusal _) {
            return false; // the table is being created or dropped
        }
    }

    void unwatch(MultiState state) {
        for (RowKey head : state.watched.keySet()) {
            bytes -= bytesOf(head);
            Set<MultiState> others = watchers.get(head);
            if (others == null) continue;
            others.remove(state);
            if (others.isEmpty()) watchers.remove(head);
        }
        state.unwatch();
    }

    // ---- Planned changes ----

    /// The intact watches of some keys in a partition, as many as one message may carry.
    public List<CarriedWatch> carry(int partition, Predicate<byte[]> keys) {
        List<CarriedWatch> all = new ArrayList<>();
        long carriedBytes = 0;
        for (var each : watchers.entrySet()) {
            RowKey head = each.getKey();
            if (!keys.test(Key.bytesOfHead(head.bytes()))) continue;
            for (MultiState state : each.getValue()) {
                MultiState.Watch watch = Objects.requireNonNull(state.watched.get(head));
                if (watch.partition() != partition || state.isWatchBroken || !isHere(head, watch)) continue;
                var carried = new CarriedWatch(head, watch.token(), watch.existed());
                carriedBytes += carried.memoryBytes();
                if (carriedBytes > CARRIED_BYTES_MAX) return all;
                all.add(carried);
            }
        }
        return all;
    }

    /// Goes on with watches that have no connection here, for a limited time. No write to their keys may have happened
    /// since they were listed.
    ///
    /// @param hasArrived false while the keys are still another partition's, which may write them
    public void adopt(int partition, List<CarriedWatch> watches, BooleanSupplier hasArrived) {
        for (CarriedWatch carried : watches) {
            var state = new MultiState();
            add(state, carried.head(), new MultiState.Watch(carried.existed(), carried.token(), partition, hasArrived));
            adopted.put(state, carried);
            adoptedBytes += carried.memoryBytes();
            env.schedule(ADOPTED_NANOS, () -> forget(state));
        }
        // The oldest watches have most likely ended.
        while (adoptedBytes > ADOPTED_BYTES_MAX) forget(adopted.firstEntry().getKey());
    }

    private void forget(MultiState state) {
        CarriedWatch carried = adopted.remove(state);
        if (carried == null) return;
        adoptedBytes -= carried.memoryBytes();
        unwatch(state);
    }

    /// As above, for the keys that a partition owns now.
    public void adoptOwn(int partition, List<CarriedWatch> watches) {
        adopt(
                partition,
                watches.stream().filter(watch -> isIn(partition, watch.head())).toList(),
                () -> true);
    }

    /// Lets the watches of another node's client outlast its connection, which ends because a request was sent back.
    public void detach(Connection connection) {
        MultiState state = MultiState.of(connection);
        state.watched.forEach((head, watch) -> {
            if (state.isWatchBroken
                    || !watchers.getOrDefault(head, Collections.emptySet()).contains(state)) return;
            adoptOwn(watch.partition(), List.of(new CarriedWatch(head, watch.token(), watch.existed())));
        });
        unwatch(state);
    }

    // ---- Writes ----

    public boolean isWatched(RowKey head) {
        return watchers.containsKey(head);
    }

    @Override
    public void wrote(WriteSet writeSet, @Nullable Caller writer) {
        if (watchers.isEmpty() || !rules.hold(Rule.WRITE_BREAKS_WATCH)) return;
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> breakWatch(row.key());
                case WriteSet.Change.DeleteRange range -> breakWatches(range);
            }
        }
    }

    @Override
    public void missedWrites(int partition, Predicate<byte[]> keys) {
        watchers.entrySet().removeIf(each -> {
            RowKey head = each.getKey();
            if (keys.test(Key.bytesOfHead(head.bytes())))
                each.getValue().removeIf(state -> lose(state, head, partition));
            return each.getValue().isEmpty();
        });
    }

    /// Marks a watch as lost, and returns true, if it belongs to a partition.
    private static boolean lose(MultiState state, RowKey head, int partition) {
        if (Objects.requireNonNull(state.watched.get(head)).partition() != partition) return false;
        state.loseWatch();
        return true;
    }

    private void breakWatches(WriteSet.Change.DeleteRange range) {
        if (range.from().kind() != RowKey.HEAD_SPACE
                && range.from().space() == range.to().space()) return;
        watchers.forEach((head, states) -> {
            if (range.from().compareTo(head) <= 0 && head.compareTo(range.to()) < 0) breakWhereItExisted(head, states);
        });
    }

    private static void breakWhereItExisted(RowKey head, Set<MultiState> states) {
        for (MultiState state : states) {
            MultiState.Watch watch = state.watched.get(head);
            if (watch != null && watch.existed()) state.isWatchBroken = true;
        }
    }

    private void breakWatch(RowKey head) {
        Set<MultiState> states = watchers.get(head);
        if (states != null) breakAll(states);
    }

    private static void breakAll(Set<MultiState> states) {
        for (MultiState state : states) state.isWatchBroken = true;
    }
}
