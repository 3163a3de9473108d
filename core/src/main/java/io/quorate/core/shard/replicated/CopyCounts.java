package io.quorate.core.shard.replicated;

import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.OrderedStore;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Counts the keys in a node's copies of partitions with leaders. No method waits.
public final class CopyCounts {
    /// The counts of a partition that this node leads.
    public record Led(long epoch, KeyCounts counts) {}

    private final SlotPartitions partitions;
    private final OrderedStore store;
    /// The row of counts as the store had it, for followers that have seen no write to that row since their start.
    private final Map<Integer, DatabaseCounts> stored = new TreeMap<>();
    /// The applied offset at which the row was last requested from the store.
    private final Map<Integer, Long> requestedAt = new TreeMap<>();

    CopyCounts(SlotPartitions partitions, OrderedStore store) {
        this.partitions = partitions;
        this.store = store;
    }

    /// The exact counts of a partition; empty if this node does not lead it, or has only just begun to.
    public Optional<Led> led(int partition) {
        Partition copy = partitions.find(partition);
        if (copy == null || copy.log().epoch() == 0) return Optional.empty();
        return copy.counts().now().map(others -> new Led(copy.log().epoch(), counts(copy, others)));
    }

    /// The counts of this node's copy of a partition, which may lag behind the leader's.
    ///
    /// @return empty if there is no copy, or its counts have to be read from the store first: ask again later
    public Optional<KeyCounts> copy(int partition) {
        Partition copy = partitions.find(partition);
        if (copy == null) return Optional.empty();
        return copy.counts().now().or(() -> stored(copy)).map(others -> counts(copy, others));
    }

    private Optional<DatabaseCounts> stored(Partition copy) {
        int number = copy.number();
        long applied = copy.rows().appliedLsn();
        Long before = requestedAt.put(number, applied);
        if (before == null || before != applied) {
            store.fetch(number, DatabaseCounts.ROW, fetched -> {
                if (fetched instanceof OrderedStore.Fetched.Value<byte[]>(byte[] row)) {
                    stored.put(number, OrderedStore.isAbsent(row) ? DatabaseCounts.NONE : DatabaseCounts.decode(row));
                }
            });
        }
        return Optional.ofNullable(stored.get(number));
    }

    private static KeyCounts counts(Partition copy, DatabaseCounts others) {
        return new KeyCounts(copy.rows().keyCount(), copy.rows().expiringCount(), others);
    }
}
