package io.quorate.core.commitlog;

import io.quorate.core.rule.Invariant;

/// A segment of the log, with the progress of its writes.
///
/// Invariant: `firstLsn - 1 <= syncedLsn <= writtenLsn <= lastLsn`, and `0 <= syncedPosition <= writtenPosition <=
/// position`.
final class Segment {
    final String name;
    final long sequence;
    /// Size of the file.
    final long bytes;
    /// LSN of the first record.
    final long firstLsn;
    /// End of the batches handed to the disk, where the next one begins.
    long position;
    /// End of the completed writes.
    long writtenPosition;
    /// End of the durable bytes. Counted in bytes because a batch without records must be durable, too: the next
    /// batch continues it.
    long syncedPosition;
    /// LSN of the last record handed to the disk.
    long lastLsn;
    /// LSN of the last record whose write is complete.
    long writtenLsn;
    /// LSN of the last record that is known to be durable.
    long syncedLsn;

    Segment(String name, long bytes, long firstLsn) {
        this.name = name;
        this.sequence = SegmentName.sequence(name);
        this.bytes = bytes;
        this.firstLsn = firstLsn;
        lastLsn = firstLsn - 1;
        writtenLsn = lastLsn;
        syncedLsn = lastLsn;
    }

    /// Notes that the writes up to a position are complete.
    void wrote(long toPosition, long toLsn) {
        writtenPosition = toPosition;
        writtenLsn = toLsn;
    }

    /// Notes that everything up to a position is durable.
    void synced(long toPosition, long toLsn) {
        syncedPosition = Math.max(syncedPosition, toPosition);
        syncedLsn = Math.max(syncedLsn, toLsn);
        Invariant.check(
                "a segment's synced <= written <= position",
                syncedPosition <= writtenPosition && writtenPosition <= position && syncedLsn <= writtenLsn);
    }

    boolean hasRoomFor(long batchBytes) {
        return position + batchBytes <= bytes;
    }

    /// Approximate number of bytes in records above an LSN, as if all records had the same size.
    long bytesAbove(long lsn) {
        long recordCount = lastLsn - firstLsn + 1;
        if (recordCount == 0) return 0;
        long aboveCount = lastLsn - Math.max(lsn, firstLsn - 1);
        return (long) ((double) position * aboveCount / recordCount);
    }

    /// True if completed writes are not known to be durable.
    boolean isDirty() {
        return syncedPosition < writtenPosition;
    }

    /// True if everything handed to the disk is durable.
    boolean isSynced() {
        return syncedPosition == position;
    }
}
