package io.quorate.core.partition;

/// Divides the hash slots among partitions: each has a contiguous run of slots, all of the same length.
///
/// @param count number of partitions of a placement: a power of two from 1 to 16,384. All placements of a cluster have
///     the same number, which never changes, but for those whose only partition has all slots
public record Partitioning(int count) {
    /// With 64 partitions, each node of a cluster of 16 still leads four, and idle partitions cost nothing.
    public static final Partitioning DEFAULT = new Partitioning(64);

    /// One partition has all slots.
    public static final Partitioning WHOLE = new Partitioning(1);

    public Partitioning {
        if (!isCount(count)) {
            throw new IllegalArgumentException(
                    "partitions: " + count + " (must be a power of two from 1 to " + HashSlot.COUNT + ")");
        }
    }

    /// True for a valid number of partitions.
    public static boolean isCount(int count) {
        return count >= 1 && count <= HashSlot.COUNT && Integer.bitCount(count) == 1;
    }

    /// Number of slots in each partition.
    public int slotCount() {
        return HashSlot.COUNT / count;
    }

    /// @param slot 0 to 16,383
    /// @return 0 to `count` - 1
    public int partitionOf(int slot) {
        if (slot < 0 || slot >= HashSlot.COUNT) throw new IllegalArgumentException("slot " + slot);
        return slot / slotCount();
    }

    /// The lowest slot of a partition; the highest is [#slotCount()] - 1 above it.
    public int firstSlot(int partition) {
        if (partition < 0 || partition >= count) throw new IllegalArgumentException("partition " + partition);
        return partition * slotCount();
    }
}
