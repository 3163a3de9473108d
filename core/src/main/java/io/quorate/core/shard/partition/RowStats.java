package io.quorate.core.shard.partition;

import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.RowMemory;

/// Figures about the rows of a shard.
///
/// @param keyCount number of keys, including expired ones that are not deleted yet
/// @param expiringCount number of keys with a deadline, passed or not
/// @param ledKeyCount the part of `keyCount` in partitions that this node leads: each key of a cluster has one
///     leader
/// @param ledExpiringCount the part of `expiringCount` in partitions that this node leads
/// @param ledOthers the part of these that lies in databases above 0, and the numbers of hashes with fields that expire
/// @param overlayBytes memory for records that the store has not applied yet
/// @param cacheBytes memory for hot rows
/// @param cachedRowCount number of hot rows
public record RowStats(
        long keyCount,
        long expiringCount,
        long ledKeyCount,
        long ledExpiringCount,
        DatabaseCounts ledOthers,
        long overlayBytes,
        long cacheBytes,
        int cachedRowCount) {
    /// The counts of the keys that this node leads.
    public KeyCounts led() {
        return new KeyCounts(ledKeyCount, ledExpiringCount, ledOthers);
    }

    /// The sums with the figures of another shard.
    public RowStats plus(RowStats other) {
        return new RowStats(
                keyCount + other.keyCount,
                expiringCount + other.expiringCount,
                ledKeyCount + other.ledKeyCount,
                ledExpiringCount + other.ledExpiringCount,
                ledOthers.plus(other.ledOthers),
                overlayBytes + other.overlayBytes,
                cacheBytes + other.cacheBytes,
                cachedRowCount + other.cachedRowCount);
    }

    public static RowStats of(Partitions partitions, RowMemory memory) {
        long keyCount = 0;
        long expiringCount = 0;
        long ledKeyCount = 0;
        long ledExpiringCount = 0;
        DatabaseCounts ledOthers = DatabaseCounts.NONE;
        for (Partition partition : partitions.all()) {
            keyCount += partition.rows().keyCount();
            expiringCount += partition.rows().expiringCount();
            if (partition.log().epoch() == 0) continue;
            ledKeyCount += partition.rows().keyCount();
            ledExpiringCount += partition.rows().expiringCount();
            ledOthers = partition.counts().now().map(ledOthers::plus).orElse(ledOthers);
        }
        return new RowStats(
                keyCount,
                expiringCount,
                ledKeyCount,
                ledExpiringCount,
                ledOthers,
                memory.overlayBytes(),
                memory.cacheBytes(),
                memory.cachedRowCount());
    }
}
