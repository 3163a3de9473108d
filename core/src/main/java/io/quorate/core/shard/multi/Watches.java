package io.quorate.core.shard.multi;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Refusal;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The connections that watch each key: optimistic locking, as Redis's `WATCH`.
public final class Watches implements PartitionObserver {
    private final NavigableMap<RowKey, Set<MultiState>> watchers = new TreeMap<>();
    private final Partitions partitions;
    private final Rules rules;

    public Watches(Partitions partitions, Rules rules) {
        this.partitions = partitions;
        this.rules = rules;
    }

    /// @param exists whether the key exists: a missing key does not change when all keys are deleted
    void watch(MultiState state, RowKey head, boolean exists, long token, int partition) {
        state.watches(head, token);
        var watch = new MultiState.Watch(exists, token, partition, partitions.spanVersion(partition));
        if (state.watched.putIfAbsent(head, watch) != null) return;
        watchers.computeIfAbsent(head, _ -> new LinkedHashSet<>()).add(state);
    }

    /// True if this node has watched a key since the `WATCH` with a token, and no key of that client has changed.
    public boolean isIntact(RowKey head, long token) {
        for (MultiState state : watchers.getOrDefault(head, Collections.emptySet())) {
            MultiState.Watch watch = state.watched.get(head);
            if (watch != null && watch.token() == token) return !state.isWatchBroken && !hasMoved(head, watch);
        }
        return false;
    }

    /// True if a watched key of a connection may have changed.
    boolean isBroken(MultiState state) {
        for (var each : state.watched.entrySet()) if (hasMoved(each.getKey(), each.getValue())) return true;
        return state.isWatchBroken;
    }

    /// A key may come back to this shard by a move, after another leader has written it.
    private boolean hasMoved(RowKey head, MultiState.Watch watch) {
        try {
            return partitions.spanVersion(watch.partition()) != watch.spanVersion()
                    || !partitions.isIn(watch.partition(), Key.bytesOfHead(head.bytes()));
        } catch (Refusal _) {
            return true; // the table is being created or dropped
        }
    }

    void unwatch(MultiState state) {
        for (RowKey head : state.watched.keySet()) {
            Set<MultiState> others = watchers.get(head);
            if (others == null) continue;
            others.remove(state);
            if (others.isEmpty()) watchers.remove(head);
        }
        state.unwatch();
    }

    /// Marks the connections that watch a key that was written.
    public boolean isWatched(RowKey head) {
        return watchers.containsKey(head);
    }

    @Override
    public void wrote(WriteSet writeSet, @Nullable Caller writer) {
        if (watchers.isEmpty() || !rules.hold(Rule.WRITE_BREAKS_WATCH)) return;
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> breakWatch(row.key());
                case WriteSet.Change.DeleteRange range ->
                    watchers.subMap(range.from(), true, range.to(), false).forEach(Watches::breakWhereItExisted);
            }
        }
    }

    /// Marks the connections that watch a key in some slots.
    @Override
    public void missedWrites(SlotRange slots) {
        if (watchers.isEmpty()) return;
        for (int database = 0; database < RowKey.DATABASES_MAX; database++) {
            watchers.subMap(slots.start(database), true, slots.end(database), false)
                    .values()
                    .forEach(Watches::breakAll);
        }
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
