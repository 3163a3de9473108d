package io.quorate.storage;

/// Memory, files and pending work of an ordered store, for metrics. RocksDB's own figures, some of them estimates.
///
/// @param blockCacheBytes memory of cached blocks
/// @param indexBytes memory of the files' indexes and filters
/// @param writeBufferBytes memory of the write buffers: rows that are not yet in a file
/// @param fileCount number of files with rows
/// @param fileBytes total size of these files
/// @param pendingMergeBytes bytes that compaction has yet to rewrite
/// @param backgroundErrorCount flushes and compactions that failed since the store was opened
/// @param waitingReadCount reads that wait for a reader thread
public record StoreEstimates(
        long blockCacheBytes,
        long indexBytes,
        long writeBufferBytes,
        int fileCount,
        long fileBytes,
        long pendingMergeBytes,
        long backgroundErrorCount,
        int waitingReadCount) {
    /// The figures of two stores of a node, which have one block cache.
    public StoreEstimates plus(StoreEstimates other) {
        return new StoreEstimates(
                Math.max(blockCacheBytes, other.blockCacheBytes),
                indexBytes + other.indexBytes,
                writeBufferBytes + other.writeBufferBytes,
                fileCount + other.fileCount,
                fileBytes + other.fileBytes,
                pendingMergeBytes + other.pendingMergeBytes,
                backgroundErrorCount + other.backgroundErrorCount,
                waitingReadCount + other.waitingReadCount);
    }
}
