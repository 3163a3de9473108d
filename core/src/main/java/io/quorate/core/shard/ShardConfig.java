package io.quorate.core.shard;

import io.quorate.core.store.Fetched;
import io.quorate.core.store.RowMemory;
import java.time.Duration;

/// The limits and settings of a shard.
///
/// @param durability when a write is acknowledged
/// @param rowCacheBytesMax memory for hot rows
/// @param backlogBytesMax memory for records that the store has not applied yet; above this bound, writes wait
/// @param flushEveryBytes the store is flushed when so much commit log would have to be replayed after a crash
/// @param bufferedSyncInterval longest time between the acknowledgement of a buffered write and its sync
/// @param readBytesMax most bytes of rows that a command may read
/// @param writeBytesMax most bytes of rows that a command may write
/// @param readRowsMax most rows that are fetched for a command
/// @param plannedRangeBytes this shard's part of the node's heap for cached ranges; 0 if there is no plan
public record ShardConfig(
        Durability durability,
        long rowCacheBytesMax,
        long backlogBytesMax,
        long flushEveryBytes,
        Duration bufferedSyncInterval,
        long readBytesMax,
        long writeBytesMax,
        long readRowsMax,
        long plannedRangeBytes) {
    /// So many rows may be read, however few bytes.
    private static final long READ_ROWS_LEAST = 100_000;

    /// When a write is acknowledged.
    public enum Durability {
        /// When it is synced: it survives a loss of power.
        FSYNC,
        /// When it is handed to the operating system: it survives a crash of the process.
        BUFFERED
    }

    /// A configuration with enough memory for any command.
    public ShardConfig(
            Durability durability,
            long rowCacheBytesMax,
            long backlogBytesMax,
            long flushEveryBytes,
            Duration bufferedSyncInterval) {
        this(
                durability,
                rowCacheBytesMax,
                backlogBytesMax,
                flushEveryBytes,
                bufferedSyncInterval,
                RowMemory.COMMAND_BYTES_MAX,
                RowMemory.COMMAND_BYTES_MAX,
                0);
    }

    /// A configuration in which the objects of a command's rows may take as much memory as their bytes.
    public ShardConfig(
            Durability durability,
            long rowCacheBytesMax,
            long backlogBytesMax,
            long flushEveryBytes,
            Duration bufferedSyncInterval,
            long readBytesMax,
            long writeBytesMax,
            long plannedRangeBytes) {
        this(
                durability,
                rowCacheBytesMax,
                backlogBytesMax,
                flushEveryBytes,
                bufferedSyncInterval,
                readBytesMax,
                writeBytesMax,
                Math.max(READ_ROWS_LEAST, readBytesMax / Fetched.ROW_BYTES),
                plannedRangeBytes);
    }

    /// Heap for the cache of ranges, bytes.
    public long rangeBytesMax() {
        return plannedRangeBytes > 0 ? plannedRangeBytes : RowMemory.rangeBytesMax(readBytesMax);
    }

    /// The same configuration with another `readBytesMax`.
    public ShardConfig withReadBytesMax(long bytesMax) {
        return new ShardConfig(
                durability,
                rowCacheBytesMax,
                backlogBytesMax,
                flushEveryBytes,
                bufferedSyncInterval,
                bytesMax,
                writeBytesMax,
                readRowsMax,
                plannedRangeBytes);
    }

    /// The same configuration with another `writeBytesMax`.
    public ShardConfig withWriteBytesMax(long bytesMax) {
        return new ShardConfig(
                durability,
                rowCacheBytesMax,
                backlogBytesMax,
                flushEveryBytes,
                bufferedSyncInterval,
                readBytesMax,
                bytesMax,
                readRowsMax,
                plannedRangeBytes);
    }

    public ShardConfig {
        if (rowCacheBytesMax < 0 || backlogBytesMax < 1 || flushEveryBytes < 1) {
            throw new IllegalArgumentException("limits must be positive");
        }
        if (readBytesMax < 1 || writeBytesMax < 1) {
            throw new IllegalArgumentException("limits must be positive");
        }
    }
}
