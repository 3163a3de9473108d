package io.quorate.core.shard.leaderless;

import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.TableFigures;
import java.util.Optional;

/// The state of a table without leaders, for receipts: as this node's copies know it.
public final class TableStates {
    /// Clients may ask for a receipt with every command, so the figures are collected once in this time.
    private static final long AGE_NANOS_MAX = 1_000_000_000;

    private final ShardEnv env;
    private final Partitions partitions;
    /// The last table that was asked for.
    private String table = "";

    private Optional<LeaderlessFigures> figures = Optional.empty();
    private long collectedNanos;

    public TableStates(ShardEnv env, Partitions partitions) {
        this.env = env;
        this.partitions = partitions;
    }

    /// The figures of a table; empty if it has leaders, or this node has no copy.
    public Optional<LeaderlessFigures> of(String name) {
        long now = env.monotonicNanos();
        if (!table.equals(name) || now - collectedNanos > AGE_NANOS_MAX) {
            var all = new TableFigures();
            for (LeaderlessPartition each : LeaderlessPartition.among(partitions)) each.measured(name, all);
            table = name;
            figures = all.leaderless();
            collectedNanos = now;
        }
        return figures;
    }
}
