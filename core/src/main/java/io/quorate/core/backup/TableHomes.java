package io.quorate.core.backup;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.slots.ByPrefix;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import java.nio.charset.StandardCharsets;

/// Notices that the views of one section have a table's keys in two placements.
///
/// Views open at different moments. If a table is created, moved or dropped in between, a key can be in two of them.
final class TableHomes {
    /// The placement that is copied last. It has the table `default`, whose prefixes are too many to keep.
    private final int last;
    /// The placement in which each prefix was found.
    private final ByPrefix<Integer> homes = new ByPrefix<>();

    TableHomes(Section section) {
        last = placementOf(section.parts().getLast());
    }

    /// Takes note of a key's head row.
    ///
    /// @return false if another placement had keys of the same table
    boolean add(Section.Part part, RowKey head) {
        byte[] key = Key.bytesOfHead(head.bytes());
        int placement = placementOf(part);
        Integer home = homes.find(key);
        if (home != null) return home == placement;
        if (placement != last) homes.put(new String(key, StandardCharsets.US_ASCII).split(":", 2)[0], placement);
        return true;
    }

    private static int placementOf(Section.Part part) {
        return PartitionId.of(part.area.partition()).placement();
    }
}
