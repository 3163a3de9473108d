package io.quorate.core.shard.partition;

import io.quorate.core.command.Caller;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A feature's attachment to the partitions of its shard: it hears of their writes, and may protect their rows.
public interface PartitionObserver {
    /// Learns of a write to a partition that this node leads, right after it has become part of the newest state.
    ///
    /// @param writer the client that has sent the request; null if there is none
    default void wrote(WriteSet writeSet, @Nullable Caller writer) {}

    /// As [#wrote], for a write with events of a change feed.
    default void recorded(Partition partition, WriteSet writeSet) {}

    /// Learns of a record that another process has written, just before a replica applies it.
    ///
    /// @param ages the greatest possible age of that replica's state at a moment; empty if it is unknown
    default void applied(WriteSet writeSet, LongFunction<OptionalLong> ages) {}

    /// Learns that other leaders may have written some keys of a partition, or may do so from now on.
    default void missedWrites(int partition, Predicate<byte[]> keys) {}

    /// Learns that this leader runs no more requests, and that another node may take its log over. The hand-over may
    /// still be given up.
    default void handsOver(int partition, NodeId successor, Position end) {}

    /// Learns where the log of the earlier leaders ends, just before [#leads].
    default void inherits(int partition, Position end) {}

    /// Learns that this node serves a partition from now on, before any request runs. Called inside the replica.
    default void leads(Partition partition) {}

    /// Learns that this node's reign over a partition has ended. Called inside the replica.
    default void deposed(Partition partition) {}

    /// True if a key must not be deleted now, even if it has expired.
    default boolean protects(Key key) {
        return false;
    }

    /// True if the elements of a buried generation are still being written, and so must not be swept.
    default boolean isMaking(RowKey buried) {
        return false;
    }

    /// True while a request keeps a whole partition for itself: nothing else may be appended.
    default boolean keeps(int partition) {
        return false;
    }
}
