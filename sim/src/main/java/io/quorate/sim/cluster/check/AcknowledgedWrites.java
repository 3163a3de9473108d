package io.quorate.sim.cluster.check;

import io.quorate.core.command.Refusal;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Entry;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Durability;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSource;
import java.util.List;

/// Checks each write at the moment when its leader acknowledges it: the replicas that the `ack` of its table names
/// hold it, as its `durability` says. The tables are those of the keys in the entry, whatever the request has demanded.
public final class AcknowledgedWrites {

    private final SlotMap map;
    private final LogOracle oracle;

    private long tablesIndex;

    /// The entries up to this offset may have been written under former options.
    private long formerOffset;

    /// @param map that of the leader's shard
    public AcknowledgedWrites(SlotMap map, LogOracle oracle) {
        this.map = map;
        this.oracle = oracle;
    }

    /// Notes changes of tables. The more often this is called, the fewer writes are exempt.
    public void look(ReplicaLog log) {
        if (tablesIndex != map.tablesIndex()) formerOffset = log.end().offset();
        tablesIndex = map.tablesIndex();
    }

    public void acknowledged(ReplicaLog log, long offset, Assignment assignment) {
        look(log);
        if (offset <= Math.max(formerOffset, log.base().offset())) return;
        Entry entry = log.entry(offset);
        if (entry.kind() != Entry.Kind.EFFECTS) return;
        for (WriteSet.Change change :
                WriteSet.decode(new ByteSource(entry.payload())).changes()) {
            if (!(change instanceof WriteSet.Change.OfRow row)) continue;
            if (TransactionRows.isOne(row.key())) {
                require(entry, assignment.replicas(), assignment.majority(), true, "a transaction");
            } else if (row.key().kind() == RowKey.HEAD_SPACE) {
                requireOptions(entry, assignment, Key.ofHead(row.key()).bytes());
            }
        }
    }

    private void requireOptions(Entry entry, Assignment assignment, byte[] key) {
        Table table;
        try {
            table = map.tableOf(key);
        } catch (Refusal _) {
            return; // the table closes, and has no options
        }
        List<NodeId> all = assignment.replicas();
        boolean isSynced = table.durability() == Durability.FSYNC;
        int needed = switch (table.ack()) {
            case LEADER -> 1;
            case MAJORITY -> all.size() / 2 + 1;
            case ALL -> all.size();
        };
        require(entry, all, needed, isSynced, table);
    }

    private void require(Entry entry, List<NodeId> replicas, int needed, boolean isSynced, Object asker) {
        List<NodeId> holders = oracle.holdings().holders(replicas, entry.position(), isSynced);
        if (holders.size() >= needed) return;
        oracle.violate(entry.position() + " is acknowledged when " + holders + " of " + replicas + " have "
                + (isSynced ? "synced" : "written") + " it, which is too little for " + asker);
    }
}
