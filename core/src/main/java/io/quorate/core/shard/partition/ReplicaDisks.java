package io.quorate.core.shard.partition;

import io.quorate.core.table.Ack;

/// The room on the disks of a partition's replicas.
public interface ReplicaDisks {
    /// False if too few replicas have room for a write that adds data.
    boolean haveRoom(int partition, Ack ack);

    /// As above, for a partition without a leader.
    ///
    /// @param count the replicas that must take the write
    default boolean haveRoom(int partition, int count) {
        return haveRoom(partition, Ack.MAJORITY);
    }

    /// True while writes have to wait until the store is flushed, because their entries fill the memory.
    default boolean isOverrun() {
        return false;
    }

    /// True if this node's copy misses writes for lack of room, while other replicas can serve.
    default boolean isLeftBehind(int partition) {
        return false;
    }
}
