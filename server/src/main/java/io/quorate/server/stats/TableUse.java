package io.quorate.server.stats;

import io.quorate.core.shard.feed.ChangeFeeds;
import java.util.Optional;
import java.util.stream.Stream;

/// A table in the partitions that some shards lead.
///
/// @param bytes of keys and values, estimated
/// @param evictedCount keys since the start
/// @param bytesMax the bound of the whole table; 0 if it has none
/// @param isFull whether the table refuses new data
/// @param feed empty if the table has no change feed
public record TableUse(
        long bytes, long evictedCount, long bytesMax, boolean isFull, Optional<ChangeFeeds.Figures> feed) {
    public TableUse with(ChangeFeeds.Figures its) {
        return new TableUse(bytes, evictedCount, bytesMax, isFull, Optional.of(its));
    }

    public TableUse plus(TableUse other) {
        return new TableUse(
                bytes + other.bytes,
                evictedCount + other.evictedCount,
                Math.max(bytesMax, other.bytesMax),
                isFull || other.isFull,
                Stream.concat(feed.stream(), other.feed.stream()).reduce(ChangeFeeds.Figures::plus));
    }
}
