package io.quorate.core.shard.leaderless;

import io.quorate.core.leaderless.Coordinator;
import io.quorate.core.leaderless.LeaderlessCommands;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Removes elements of expired keys in tables without leaders, some keys at a time. Clients do not see them any more,
/// but they take room. The first replica of each partition does it.
final class LeaderlessSweep {
    /// Time between the beginnings of two rounds over all keys.
    private static final long ROUND_NANOS = 600_000_000_000L;
    /// Time after which a step is given up, because replicas do not answer.
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    private final ShardEnv env;
    private final Partitions partitions;
    private final LeaderlessCommands commands;
    private final Function<LeaderlessPartition, Coordinator> coordinators;
    /// The partitions that are left in this round.
    private final ArrayDeque<LeaderlessPartition> left = new ArrayDeque<>();

    private long roundNanos;
    private Optional<RowKey> from = Optional.empty();
    /// Identifies the step under way; null if there is none.
    private @Nullable Object step;

    private long stepNanos;

    LeaderlessSweep(
            ShardEnv env,
            Partitions partitions,
            LeaderlessCommands commands,
            Function<LeaderlessPartition, Coordinator> coordinators) {
        this.env = env;
        this.partitions = partitions;
        this.commands = commands;
        this.coordinators = coordinators;
        roundNanos = env.monotonicNanos();
    }

    /// Does the next step, unless one is under way.
    void tick() {
        long now = env.monotonicNanos();
        if (left.isEmpty() && now - roundNanos >= ROUND_NANOS) {
            roundNanos = now;
            for (LeaderlessPartition copy : LeaderlessPartition.among(partitions)) if (isDue(copy)) left.add(copy);
        }
        if (step != null && now - stepNanos < PATIENCE_NANOS) return;
        LeaderlessPartition next = left.peek();
        if (next == null) return;
        if (step != null || !isDue(next)) {
            leave();
            return;
        }
        Object mine = new Object();
        step = mine;
        stepNanos = now;
        Table table = next.table().orElseThrow();
        commands.expire(coordinators.apply(next), LeaderlessPartition.writers(table), from, place -> goOn(mine, place));
    }

    private static boolean isDue(LeaderlessPartition copy) {
        boolean isMerged = copy.table()
                .flatMap(Table::quorum)
                .map(Replication.Quorum::conflict)
                .filter(Conflict.CRDT::equals)
                .isPresent();
        return isMerged && copy.isReady() && copy.isFirst();
    }

    @SuppressWarnings("ReferenceEquality") // a step is itself
    private void goOn(Object whose, Optional<RowKey> place) {
        if (step != whose) return;
        step = null;
        from = place;
        if (place.isEmpty()) left.poll();
    }

    private void leave() {
        step = null;
        from = Optional.empty();
        left.poll();
    }
}
