package io.quorate.core.commitlog;

/// Sizes in a commit log.
///
/// @param segmentBytes size of a segment. Large enough to make new segments rare. Small enough that a segment is
///     created or read quickly, and that a few needed records do not keep much else
/// @param batchBytesMax most bytes gathered during a write; a larger record forms a batch of its own. Bounds the
///     duration of a write, and the memory of the two batches
/// @param spareCountMax most spare segments; further segments that are no longer needed are deleted
public record CommitLogConfig(int segmentBytes, int batchBytesMax, int spareCountMax) {
    /// Defaults of a node.
    public static final CommitLogConfig DEFAULT = new CommitLogConfig(8 << 20, 1 << 20, 2);

    /// Files consist of whole blocks, the smallest unit of writes that bypass the disk's caches.
    static final int BLOCK_BYTES = 4096;

    public CommitLogConfig {
        if (batchBytesMax < 1024) {
            throw new IllegalArgumentException("batchBytesMax: " + batchBytesMax + " (must be at least 1024)");
        }
        if (segmentBytes < 4 * (long) batchBytesMax) {
            throw new IllegalArgumentException("segmentBytes: " + segmentBytes
                    + " (must be at least four times batchBytesMax, " + batchBytesMax
                    + ", or much of each segment stays empty)");
        }
        if (segmentBytes % BLOCK_BYTES != 0) {
            throw new IllegalArgumentException(
                    "segmentBytes: " + segmentBytes + " (must be a multiple of " + BLOCK_BYTES + ")");
        }
        if (spareCountMax < 1) {
            throw new IllegalArgumentException(
                    "spareCountMax: " + spareCountMax + " (must be at least 1, or every roll-over waits for the disk)");
        }
    }
}
