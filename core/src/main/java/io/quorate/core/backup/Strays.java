package io.quorate.core.backup;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Finds the rows of one partition that a backup leaves out, because their keys belong to another partition.
final class Strays {
    private final Optional<SlotMap> map;
    private final int partition;

    /// The first element rows of their collections. Heads come before elements.
    private final Set<RowKey> generations = new TreeSet<>();

    Strays(Optional<SlotMap> map, int partition) {
        this.map = map;
        this.partition = partition;
    }

    /// To be asked for each row, in order.
    boolean has(WriteSet.Change.Put row) {
        RowKey key = row.key();
        if (map.isEmpty() || PartitionId.of(partition).isLeaderless()) return false;
        if (key.kind() == RowKey.ELEMENT_SPACE || key.kind() == RowKey.BURIED_SPACE) {
            return !generations.isEmpty() && generations.contains(Key.generationRow(key));
        }
        byte[] bytes = Key.bytesOfAny(key);
        if (bytes == null || map.get().owns(partition, bytes)) return false;
        Head head = key.kind() == RowKey.HEAD_SPACE ? Head.decode(row.value()) : null;
        if (head != null && head.generation() != Head.NO_GENERATION)
            generations.add(Key.generationRow(Key.ofHead(key).buried(head)));
        return true;
    }
}
