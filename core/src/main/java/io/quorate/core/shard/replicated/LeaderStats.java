package io.quorate.core.shard.replicated;

import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableFigures;
import java.util.SortedMap;
import java.util.TreeMap;

/// Figures of a partition's tables, measured while this node leads, or reads at a read index: for `TABLE EXPLAIN`.
public final class LeaderStats {
    private final ShardEnv env;
    private final SlotMap map;
    private final int partition;
    private final SortedMap<String, TableFigures> byTable = new TreeMap<>();
    /// Version of the map when dropped tables were last forgotten.
    private long version;

    private long assignedEpoch;
    private long assignedNanos;
    private long tookNanos;
    /// Time when this node last began to serve requests after another reign; 0 if never.
    private long servedNanos;

    public LeaderStats(ShardEnv env, SlotMap map, int partition) {
        this.env = env;
        this.map = map;
        this.partition = partition;
    }

    /// Measures a reply that leaves.
    ///
    /// @param hasWritten whether the request has written
    /// @param nanos the time for which the log has held it back
    public void answered(Target target, boolean hasWritten, long nanos) {
        // A request for several tables says nothing about any one of them.
        if (target.tables().isEmpty() || target.tables().indexOf(',') >= 0) return;
        if (map.version() != version) forgetDropped();
        TableFigures its = byTable.computeIfAbsent(target.tables(), _ -> new TableFigures());
        if (hasWritten) its.writes().record(nanos);
        else if (target.demand().isLinearizable()) its.reads().record(nanos);
    }

    /// Forgets dropped tables, since new tables may get their names.
    private void forgetDropped() {
        version = map.version();
        byTable.keySet()
                .retainAll(map.tablesOf(partition).stream().map(Table::name).toList());
    }

    /// Learns of the decision about the next leader.
    public void assigned(long epoch) {
        if (epoch <= assignedEpoch) return;
        assignedEpoch = epoch;
        assignedNanos = env.monotonicNanos();
    }

    /// Learns that this node now serves requests, after an earlier reign.
    public void serving(long epoch) {
        if (epoch != assignedEpoch) return;
        servedNanos = env.monotonicNanos();
        tookNanos = servedNanos - assignedNanos;
    }

    /// Adds the figures of a table.
    public void add(String table, TableFigures into) {
        if (map.version() != version) forgetDropped();
        TableFigures its = byTable.get(table);
        if (its != null) into.add(its);
        if (servedNanos != 0) into.tookOver(tookNanos, env.monotonicNanos() - servedNanos);
    }
}
