package io.quorate.core.shard.slots;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;

/// A run of slots.
///
/// @param first the lowest slot, 0 to 16,383
/// @param count number of slots, at least 1
public record SlotRange(int first, int count) {
    /// Every slot.
    public static final SlotRange ALL = new SlotRange(0, HashSlot.COUNT);

    public SlotRange {
        if (first < 0 || count < 1 || first + count > HashSlot.COUNT) {
            throw new IllegalArgumentException("slots " + first + " to " + (first + count - 1));
        }
    }

    /// Key of the first possible head row of a database.
    public RowKey start(int database) {
        return Key.headsOfSlot(database, first);
    }

    /// Key behind the last possible head row of a database.
    public RowKey end(int database) {
        return Key.headsOfSlot(database, first + count);
    }

    public boolean contains(int slot) {
        return first <= slot && slot < first + count;
    }
}
