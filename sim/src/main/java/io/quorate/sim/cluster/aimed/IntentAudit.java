package io.quorate.sim.cluster.aimed;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.Intent;
import io.quorate.sim.cluster.harness.ClusterRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Checks at each commit that no record deletes a key which a prepared transaction holds.
final class IntentAudit {
    private final ClusterRun<?> run;

    /// For each partition, the held rows by the row of their intent.
    private final Map<PartitionId, Map<RowKey, List<RowKey>>> intents = new TreeMap<>();

    private IntentAudit(ClusterRun<?> run) {
        this.run = run;
    }

    static void watch(ClusterRun<?> run) {
        var audit = new IntentAudit(run);
        run.onWrites((partition, _, writes) -> audit.committed(partition, writes));
    }

    private void committed(PartitionId partition, WriteSet writes) {
        Map<RowKey, List<RowKey>> open = intents.computeIfAbsent(partition, _ -> new TreeMap<>());
        List<RowKey> deleted = new ArrayList<>();
        for (WriteSet.Change change : writes.changes()) {
            if (change instanceof WriteSet.Change.Delete delete) deleted.add(delete.key());
            if (change instanceof WriteSet.Change.Put put
                    && TransactionRows.isOne(put.key())
                    && TransactionRows.kindOf(put.key()) == TransactionRows.INTENT)
                open.put(put.key(), Intent.decode(put.value()).rows());
        }
        deleted.forEach(open::remove);
        for (RowKey row : deleted) {
            if (row.kind() == RowKey.HEAD_SPACE && open.values().stream().anyMatch(held -> held.contains(row)))
                run.violate(Key.ofHead(row) + " is deleted while a prepared transaction holds it");
        }
    }
}
