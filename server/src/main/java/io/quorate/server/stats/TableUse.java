package io.quorate.server.stats;

/// A table in the partitions that some shards lead.
///
/// @param bytes of keys and values, estimated
/// @param evictedCount keys since the start
/// @param bytesMax the bound of the whole table; 0 if it has none
/// @param isFull whether the table refuses new data
public record TableUse(long bytes, long evictedCount, long bytesMax, boolean isFull) {
    public TableUse plus(TableUse other) {
        return new TableUse(
                bytes + other.bytes,
                evictedCount + other.evictedCount,
                Math.max(bytesMax, other.bytesMax),
                isFull || other.isFull);
    }
}
