package io.quorate.core.command;

import io.quorate.core.store.Key;
import java.util.List;

/// The partitions that a command over several partitions concerns.
public interface Layout {
    /// A partition and its slots.
    ///
    /// @param partition number of the partition
    /// @param firstSlot lowest slot
    /// @param slotCount number of slots, at least 1
    record Area(int partition, int firstSlot, int slotCount) {
        public int lastSlot() {
            return firstSlot + slotCount - 1;
        }

        /// True if a slot is one of the partition's.
        public boolean has(int slot) {
            return firstSlot <= slot && slot <= lastSlot();
        }

        /// The first place of the partition's keys: see [Key#placeOf].
        public long start() {
            return Key.placeOf(Key.headsOfSlot(0, firstSlot));
        }

        /// The place after the partition's last key.
        public long end() {
            return Key.placeOf(Key.headsOfSlot(0, firstSlot + slotCount));
        }

        /// The slots in words.
        public String name() {
            return "slots " + firstSlot + " to " + lastSlot();
        }
    }

    /// The partition that holds a key.
    ///
    /// @throws Refusal while that partition serves no requests
    int partitionOf(byte[] key);

    /// The partitions, ordered by their slots. Several may have the same slots, for tables of different placement
    /// classes.
    List<Area> areas();

    /// False for a partition of a leaderless table.
    default boolean hasLeader(int partition) {
        return true;
    }

    /// The partitions with the keys of one slot.
    default List<Area> areasOf(int slot) {
        return areas().stream().filter(area -> area.has(slot)).toList();
    }

    /// The partitions in which the arrivals of a table's rows are read, whichever nodes lead them.
    ///
    /// @param table not `default`
    /// @throws Refusal if there is no such table, or its arrivals cannot be read now
    default List<Area> areasOfArrivals(String table) {
        return areas();
    }
}
