package io.quorate.core.commitlog;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The files that are not part of the log: spare segments, prepared so that a new segment need not wait for the disk,
/// and files to be recycled.
///
/// Blocks that were written before sync in half the time, and only the creation of a file can find the disk full.
/// Spares are therefore files of zeros or former segments, never files that grow. At most one operation is under way.
/// A spare gets its sequence number when its preparation starts, so spares become ready in the order of their numbers.
final class SegmentPool {
    /// The log that uses the pool; called from completions of the disk only.
    interface Owner {
        /// A spare is ready, or the disk was found full.
        void poolChanged();

        /// A file was renamed for reuse.
        void recycled(String from, String to);

        /// The disk has failed.
        void poolFailed(String why);
    }

    /// A file and its size.
    record SegmentFile(String name, long bytes) {}

    private final Disk disk;
    private final CommitLogConfig config;
    private final Owner owner;
    /// Spare segments, by sequence number.
    private final Queue<SegmentFile> spares = new ArrayDeque<>();
    /// Files that are no longer needed: at most those found by recovery, and those that the log has held.
    private final Queue<SegmentFile> retired = new ArrayDeque<>();
    private long nextSequence;
    /// Size of the spare that the log waits for; 0 if it does not wait.
    private long wantedBytes;
    private boolean isBusy;
    private boolean isFull;
    /// As `isFull`, but it lasts through further attempts, until a spare is ready.
    private boolean hasFoundNoSpace;

    /// @param nextSequence higher than the sequence number of every file in the folder
    /// @param leftovers files without any needed records, as found by recovery
    SegmentPool(Disk disk, CommitLogConfig config, long nextSequence, List<SegmentFile> leftovers, Owner owner) {
        this.disk = disk;
        this.config = config;
        this.nextSequence = nextSequence;
        this.owner = owner;
        retired.addAll(leftovers);
    }

    /// Starts the next operation, if none is under way.
    void work() {
        if (isBusy) return;
        SegmentFile unneeded = retired.poll();
        if (unneeded != null) {
            if (unneeded.bytes == config.segmentBytes() && spares.size() < config.spareCountMax()) recycle(unneeded);
            else delete(unneeded);
        } else if (isFull) {
            return; // until retry(): a recycled file needs no space, but a new one does
        } else if (wantedBytes > 0) {
            create(wantedBytes);
        } else if (spares.isEmpty()) {
            create(config.segmentBytes());
        }
    }

    /// True if a spare of at least this size is ready.
    boolean has(long bytes) {
        for (SegmentFile spare : spares) if (spare.bytes >= bytes) return true;
        return false;
    }

    /// Requests a spare of at least this size, unless one is ready.
    void want(long bytes) {
        if (has(bytes)) return;
        long wholeBlocks = Math.ceilDiv(bytes, CommitLogConfig.BLOCK_BYTES) * CommitLogConfig.BLOCK_BYTES;
        wantedBytes = Math.max(wantedBytes, Math.max(wholeBlocks, config.segmentBytes()));
        work();
    }

    /// Takes the first spare of at least this size; null if there is none.
    @Nullable
    SegmentFile take(long bytes) {
        if (!has(bytes)) return null;
        SegmentFile spare = spares.remove();
        while (spare.bytes < bytes) {
            // The spare is too small for an oversized batch. Once a later number is in use, this one would be out of
            // order, so the file is recycled under a new number.
            retired.add(spare);
            spare = spares.remove();
        }
        work();
        return spare;
    }

    /// Returns a segment that is no longer needed.
    void retire(Segment segment) {
        retired.add(new SegmentFile(segment.name, segment.bytes));
        work();
    }

    /// True if a segment could not be created for lack of space.
    boolean isFull() {
        return isFull;
    }

    /// True if no spare of this size is ready, and the last attempt to make one has found the disk full.
    boolean lacks(long bytes) {
        return hasFoundNoSpace && !has(bytes);
    }

    /// Tries again to create a segment, after the disk was full.
    void retry() {
        isFull = false;
        work();
    }

    private void recycle(SegmentFile file) {
        isBusy = true;
        String name = SegmentName.of(nextSequence++);
        disk.rename(file.name, name, outcome -> {
            if (!isDone(outcome, file)) return;
            owner.recycled(file.name, name);
            ready(new SegmentFile(name, file.bytes));
        });
    }

    private void delete(SegmentFile file) {
        isBusy = true;
        disk.delete(file.name, outcome -> {
            if (!isDone(outcome, file)) return;
            isFull = false;
            work();
        });
    }

    private void create(long bytes) {
        isBusy = true;
        String name = SegmentName.of(nextSequence++);
        disk.create(name, bytes, outcome -> {
            if (isDone(outcome, null)) ready(new SegmentFile(name, bytes));
        });
    }

    private void ready(SegmentFile spare) {
        spares.add(spare);
        hasFoundNoSpace = false;
        if (has(wantedBytes)) wantedBytes = 0;
        // A batch grows while it waits. If it has outgrown the segment made for it, the next one leaves room.
        else if (spare.bytes > config.segmentBytes()) wantedBytes *= 2;
        owner.poolChanged();
        work();
    }

    /// True if an operation has succeeded; otherwise its `file` waits for another attempt.
    private boolean isDone(Disk.Outcome outcome, @Nullable SegmentFile file) {
        isBusy = false;
        switch (outcome) {
            case Disk.Outcome.Done _ -> {
                return true;
            }
            case Disk.Outcome.NoSpace _ -> {
                isFull = true;
                hasFoundNoSpace = true;
                wantedBytes = 0; // otherwise smaller files would not be created either; the log asks again
                if (file != null) retired.add(file);
                owner.poolChanged();
            }
            case Disk.Outcome.Failed failed -> owner.poolFailed(failed.message());
        }
        return false;
    }
}
