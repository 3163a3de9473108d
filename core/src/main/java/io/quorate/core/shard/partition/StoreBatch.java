package io.quorate.core.shard.partition;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Records;
import io.quorate.core.store.WriteSets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The records of one or several partitions that are applied to the store together.
///
/// Batches are large: applied in the order of their keys, a row then costs about a quarter of what it costs in
/// batches of a hundred (docs/internals/decisions/0001-where-the-time-goes.md).
public final class StoreBatch {
    /// Most changes in one batch: the store's memory for one batch stays within a few megabytes.
    static final int CHANGES_MAX = 65_536;
    /// Most bytes of records in one batch, for the same reason. A larger record gets a batch of its
    /// own.
    static final long BYTES_MAX = 16L << 20;

    private final SortedMap<Integer, List<WriteSets>> writeSets = new TreeMap<>();
    private final SortedMap<Integer, OrderedStore.Batch> batches = new TreeMap<>();
    private long changeCount;
    private long bytes;

    boolean hasRoomFor(long moreBytes) {
        return changeCount < CHANGES_MAX && (bytes == 0 || bytes + moreBytes <= BYTES_MAX);
    }

    /// Takes the room for a record.
    void count(Records.Summary record) {
        changeCount += record.changeCount();
        bytes += record.bytes();
    }

    /// Adds records that were counted.
    void add(int partition, WriteSets counted) {
        writeSets.computeIfAbsent(partition, _ -> new ArrayList<>()).add(counted);
    }

    /// Sets the mark that a partition's data reaches with this batch.
    void reaches(int partition, OrderedStore.Applied mark) {
        WriteSets all = WriteSets.joined(List.copyOf(writeSets.getOrDefault(partition, List.of())));
        batches.put(partition, new OrderedStore.Batch(all, mark));
    }

    public boolean isEmpty() {
        return batches.isEmpty();
    }

    /// The write sets and the mark of each partition.
    public SortedMap<Integer, OrderedStore.Batch> batches() {
        return Collections.unmodifiableSortedMap(batches);
    }

    long changeCount() {
        return changeCount;
    }

    long bytes() {
        return bytes;
    }
}
