package io.quorate.core.commitlog;

import io.quorate.core.commitlog.SegmentPool.SegmentFile;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// The result of a recovery, from which [CommitLog] continues.
public final class Recovered {
    private final long syncedLsn;
    /// Checksum of the last batch, which the next batch repeats.
    final int lastCrc;
    /// The segments of the log, oldest first.
    final List<Segment> segments;
    /// Files without any needed records.
    final List<SegmentFile> leftovers;
    /// Higher than the sequence number of every file in the folder.
    final long nextSequence;

    private final Replay records;
    private final long lastLsn;
    private final Optional<TornTail> tornTail;

    Recovered(
            long lastLsn,
            long syncedLsn,
            int lastCrc,
            List<Segment> segments,
            List<SegmentFile> leftovers,
            long nextSequence,
            Replay records,
            Optional<TornTail> tornTail) {
        this.lastLsn = lastLsn;
        this.syncedLsn = syncedLsn;
        this.lastCrc = lastCrc;
        this.segments = List.copyOf(segments);
        this.leftovers = List.copyOf(leftovers);
        this.nextSequence = nextSequence;
        this.records = records;
        this.tornTail = tornTail;
    }

    /// LSN of the last record.
    public long lastLsn() {
        return lastLsn;
    }

    /// LSN up to which the records were durable before the recovery, according to the log itself or to the data.
    /// Damage up to there is refused.
    public long syncedLsn() {
        return syncedLsn;
    }

    /// The records that the data lacks, in order and without gaps. Can be read only once.
    ///
    /// Each step may block on the disk.
    public Iterator<LogRecord> records() {
        return records;
    }

    /// Number of segments with records that may still be needed.
    public int segmentCount() {
        return segments.size();
    }

    /// The batch that was cut off, if the log did not end cleanly.
    public Optional<TornTail> tornTail() {
        return tornTail;
    }
}
