package io.quorate.sim.cluster.check;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.log.Entry;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.machine.Leftovers;
import io.quorate.sim.machine.SimStore;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The rows of a partition, replayed from its log.
public final class ReplayedRows {
    private final NavigableMap<RowKey, byte[]> rows = new TreeMap<>();

    /// @param committed all entries of the log, in order
    public ReplayedRows(List<Entry> committed) {
        for (Entry entry : committed) {
            if (entry.kind() != Entry.Kind.EFFECTS) continue;
            for (WriteSet.Change change :
                    WriteSet.decode(new ByteSource(entry.payload())).changes()) {
                SimStore.change(rows, change);
            }
        }
    }

    /// True if an entry is a step of a move.
    public static boolean isOfMove(PartitionId partition, Entry entry) {
        return !partition.equals(PartitionId.SYSTEM)
                && entry.kind() == Entry.Kind.EFFECTS
                && WriteSet.decode(new ByteSource(entry.payload())).changes().stream()
                        .anyMatch(change -> change instanceof WriteSet.Change.Put put
                                && put.key().equals(SpanRow.KEY));
    }

    public long keyCount() {
        return rows.keySet().stream()
                .filter(row -> row.kind() == RowKey.HEAD_SPACE)
                .count();
    }

    /// A row that belongs to no key; empty if there is none.
    public Optional<RowKey> leftover() {
        return Leftovers.of(rows).stream().findFirst();
    }

    /// The first difference to the rows in a store; empty if there is none.
    public Optional<String> difference(SimStore store, int partition) {
        NavigableMap<RowKey, byte[]> stored = store.rows(partition);
        for (RowKey key : rows.keySet()) {
            byte[] value = stored.get(key);
            if (value == null) return Optional.of(key + " is missing");
            if (!Arrays.equals(value, rows.get(key))) return Optional.of(key + " has another value");
        }
        for (RowKey key : stored.keySet()) if (!rows.containsKey(key)) return Optional.of(key + " should not exist");
        return Optional.empty();
    }
}
