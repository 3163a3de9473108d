package io.quorate.core.commitlog;

import io.quorate.core.commitlog.SegmentPool.SegmentFile;
import io.quorate.core.rule.Invariant;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// The commit log of a shard: records in the order of [#append], written in batches.
///
/// Group commit: records that are appended during a write form the next write. At most one write is under way, and
/// beside it one sync of earlier writes without a sync. All methods are called on the shard's thread, and none blocks.
/// The [Listener] is called from completions of the disk only, never from inside a call. After a failure of the disk,
/// nothing more is written: only recovery can tell what the disk has kept.
public final class CommitLog {
    /// Events for the owner of the log.
    public interface Listener {
        /// [CommitLog#writtenLsn()] or [CommitLog#syncedLsn()] has grown.
        void progressed();

        /// The result of [CommitLog#room(int)] may have changed.
        void roomChanged();

        /// The disk has failed. Nothing more is written, and records that are not synced may be lost.
        void failed(String why);

        /// The file of a segment was renamed for reuse.
        default void recycled(String from, String to) {}
    }

    private final Disk disk;
    private final CommitLogConfig config;
    private final Rules rules;
    private final SegmentPool pool;
    private final Listener listener;

    /// All segments that are kept, oldest first.
    private final Deque<Segment> segments = new ArrayDeque<>();
    /// The segments that are not completely durable, and the active one, which is the last.
    private final Deque<Segment> unsynced = new ArrayDeque<>();
    /// The segment that takes new batches; null until the first write after a start, which begins a new segment.
    private @Nullable Segment active;

    private BatchBuilder gathering;
    private BatchBuilder underWay;
    private boolean isWriting;
    private boolean isWritingSynced;
    private @Nullable Segment syncing;
    private boolean isRefused;
    private boolean isFailed;

    private long appendedLsn;
    private long appendedBytes;
    private long writtenLsn;
    /// Highest LSN up to which all records are durable. Invariant: `durableLsn <= writtenLsn <= appendedLsn`.
    private long durableLsn;
    /// All records up to this LSN are to be synced.
    private long syncTargetLsn;
    /// The durable LSN that the log itself notes.
    private long markedLsn;
    private long flushedLsn;
    private int previousCrc;

    /// Continues a recovered log. Spare segments are prepared at once. What recovery has read is synced again
    /// before it counts as durable, because the records of a killed process can be read before they are.
    ///
    /// @param recovered result of the recovery from the same disk
    public CommitLog(Disk disk, CommitLogConfig config, Recovered recovered, Rules rules, Listener listener) {
        this.disk = disk;
        this.config = config;
        this.rules = rules;
        this.listener = listener;
        int keepBytesMax = config.batchBytesMax() + BatchHeader.BYTES;
        gathering = new BatchBuilder(keepBytesMax);
        underWay = new BatchBuilder(keepBytesMax);
        appendedLsn = recovered.lastLsn();
        writtenLsn = appendedLsn;
        durableLsn = recovered.syncedLsn();
        markedLsn = recovered.syncedLsn();
        syncTargetLsn = appendedLsn;
        previousCrc = recovered.lastCrc;
        segments.addAll(recovered.segments);
        unsynced.addAll(recovered.segments);
        gathering.begin(appendedLsn + 1);
        pool = new SegmentPool(disk, config, recovered.nextSequence, recovered.leftovers, new SegmentPool.Owner() {
            @Override
            public void poolChanged() {
                startWrite();
                tellRoom();
            }

            @Override
            public void recycled(String from, String to) {
                listener.recycled(from, to);
            }

            @Override
            public void poolFailed(String why) {
                fail(why);
            }
        });
        advanceDurable();
        startSync();
        pool.work();
    }

    /// Appends a record to the current batch, which [#endTurn()] writes.
    ///
    /// Accepts the record whatever [#room(int)] returns, so that the effects of an executed command can always be
    /// logged. Without room, the record waits, and so do all later ones.
    ///
    /// @param sync whether a reply waits until [#syncedLsn()] reaches the record
    /// @return LSN of the record, which is never written if the disk has failed
    public long append(int partition, long epoch, long offset, Payload payload, boolean sync) {
        // Messages and timers still arrive while a failed node shuts down.
        int before = gathering.size();
        if (!isFailed) gathering.add(partition, epoch, offset, payload, sync);
        appendedBytes += gathering.size() - before;
        return ++appendedLsn;
    }

    /// Writes the gathered records, unless a write is under way.
    public void endTurn() {
        startWrite();
    }

    /// Tells if a record with a payload of this size can be appended in this turn.
    public Room room(int bytes) {
        if (isFailed) return Room.FULL;
        if (isStuck()) return refuse(Room.FULL);
        long batchBytes = (long) gathering.size() + BatchHeader.RECORD_OVERHEAD_MAX + bytes;
        if (!gathering.isEmpty() && batchBytes > config.batchBytesMax()) return refuse(Room.COMING);
        if (active != null && active.hasRoomFor(batchBytes) || pool.has(batchBytes)) return Room.READY;
        pool.want(batchBytes);
        return refuse(pool.isFull() ? Room.FULL : Room.COMING);
    }

    /// True if the disk has refused the next segment. The active one may still have room.
    public boolean isFull() {
        return pool.lacks(0) || isStuck();
    }

    /// True if appended records wait for a segment that the disk has refused.
    public boolean isStuck() {
        return pool.lacks(gathering.size())
                && !gathering.isEmpty()
                && (active == null || !active.hasRoomFor(gathering.size()));
    }

    /// Syncs everything appended so far, beside other writes.
    public void sync() {
        syncTargetLsn = appendedLsn;
        startSync();
    }

    /// Does what needs a clock, which the log does not have; to be called about once a second. Writes records that
    /// were appended after the last turn, and asks a full disk for space again. If there is nothing to write, notes
    /// in the log how far it is synced: without that note, a last batch that has rotted looks like one torn by a
    /// crash.
    public void poll() {
        if (isFailed) return;
        if (pool.isFull()) pool.retry();
        startWrite();
        markSynced();
    }

    /// True while the disk has a sync to do.
    public boolean isSyncing() {
        return isWritingSynced || syncing != null;
    }

    /// LSN of the last record; 0 before the first.
    public long appendedLsn() {
        return appendedLsn;
    }

    /// Bytes of the records that this process has appended.
    public long appendedBytes() {
        return appendedBytes;
    }

    /// LSN up to which all records were handed to the operating system, and survive a crash of the process.
    public long writtenLsn() {
        return writtenLsn;
    }

    /// LSN up to which all records are durable, and survive a loss of power.
    public long syncedLsn() {
        return rules.hold(Rule.SYNC_BEFORE_ACKNOWLEDGE) ? durableLsn : writtenLsn;
    }

    /// Approximate number of bytes to replay if the data were flushed up to an LSN.
    public long bytesAbove(long lsn) {
        long bytes = gathering.isEmpty() ? 0 : gathering.size();
        var newestFirst = segments.descendingIterator();
        while (newestFirst.hasNext()) {
            Segment segment = newestFirst.next();
            if (segment.lastLsn <= lsn) break;
            bytes += segment.bytesAbove(lsn);
        }
        return bytes;
    }

    /// Notes that the data durably contains all records up to an LSN. Segments without later records are recycled.
    public void flushedThrough(long lsn) {
        flushedLsn = Math.max(flushedLsn, lsn);
        retireFlushed();
    }

    private Room refuse(Room room) {
        isRefused = true;
        return room;
    }

    private void tellRoom() {
        if (!isRefused || isFailed) return;
        isRefused = false;
        listener.roomChanged();
    }

    private void startWrite() {
        if (isWriting || isFailed || gathering.isEmpty()) return;
        Segment segment = segmentFor(gathering.size());
        if (segment == null) {
            pool.want(gathering.size());
            return;
        }
        boolean isSyncWanted = gathering.isSyncWanted();
        if (isSyncWanted) syncTargetLsn = appendedLsn;
        // With the rule dropped, the reply leaves after the write, and the sync follows later.
        write(segment, isSyncWanted && rules.hold(Rule.SYNC_BEFORE_ACKNOWLEDGE));
        // The write syncs its own segment only; earlier segments with unsynced writes need a sync of their own.
        startSync();
    }

    /// Writes the gathered batch to a segment. Without records, it only notes how far the log is synced.
    private void write(Segment segment, boolean sync) {
        BatchBuilder batch = gathering;
        gathering = underWay;
        underWay = batch;
        gathering.begin(appendedLsn + 1);

        isWriting = true;
        isWritingSynced = sync;
        markedLsn = durableLsn;
        previousCrc = batch.finish(segment.sequence, previousCrc, durableLsn);
        long position = segment.position;
        long lastLsn = batch.lastLsn();
        long end = position + batch.size();
        segment.position = end;
        segment.lastLsn = lastLsn;
        disk.write(segment.name, position, batch.array(), 0, batch.size(), sync, outcome -> {
            isWriting = false;
            isWritingSynced = false;
            batch.release();
            if (!isDone(outcome)) return;
            segment.wrote(end, lastLsn);
            writtenLsn = lastLsn;
            if (sync) segment.synced(segment.writtenPosition, lastLsn);
            advanceDurable();
            startWrite();
            startSync();
            retireFlushed();
            tellRoom();
            listener.progressed();
        });
    }

    /// The segment for the next batch; null if none is ready.
    private @Nullable Segment segmentFor(long batchBytes) {
        if (active != null && active.hasRoomFor(batchBytes)) return active;
        SegmentFile spare = pool.take(batchBytes);
        if (spare == null) return null;
        active = new Segment(spare.name(), spare.bytes(), writtenLsn + 1);
        segments.add(active);
        unsynced.add(active);
        return active;
    }

    private void startSync() {
        if (syncing != null || isFailed) return;
        for (Segment segment : unsynced) {
            // The active segment is synced on request only. The others are synced at once: until then, no later record
            // counts as durable, and they cannot be recycled.
            boolean isDue = segment != active || durableLsn < syncTargetLsn && !isWritingSynced;
            if (!isDue || !segment.isDirty()) continue;
            long position = segment.writtenPosition;
            long lsn = segment.writtenLsn;
            syncing = segment;
            disk.sync(segment.name, outcome -> {
                syncing = null;
                if (!isDone(outcome)) return;
                segment.synced(position, lsn);
                advanceDurable();
                startSync();
                retireFlushed();
                listener.progressed();
            });
            return;
        }
    }

    private void advanceDurable() {
        Segment oldest = unsynced.peek();
        while (oldest != null) {
            durableLsn = Math.max(durableLsn, oldest.syncedLsn);
            if (oldest == active || !oldest.isSynced()) break;
            unsynced.remove();
            oldest = unsynced.peek();
        }
        Invariant.check("durable <= written <= appended", durableLsn <= writtenLsn && writtenLsn <= appendedLsn);
    }

    private void markSynced() {
        if (isWriting || !gathering.isEmpty() || markedLsn == durableLsn) return;
        Segment segment = segmentFor(gathering.size());
        if (segment != null) write(segment, true);
    }

    private void retireFlushed() {
        Segment oldest = segments.peek();
        while (oldest != null && oldest != active && oldest != syncing && oldest.isSynced() && isFlushed(oldest)) {
            segments.remove();
            pool.retire(oldest);
            oldest = segments.peek();
        }
    }

    private boolean isFlushed(Segment segment) {
        return segment.lastLsn <= flushedLsn || !rules.hold(Rule.RECYCLE_AFTER_FLUSH);
    }

    private boolean isDone(Disk.Outcome outcome) {
        switch (outcome) {
            case Disk.Outcome.Done _ -> {
                return !isFailed;
            }
            // The blocks of a segment are allocated in advance, so a file system without space for them copies on
            // write.
            case Disk.Outcome.NoSpace noSpace -> fail(noSpace.message());
            case Disk.Outcome.Failed failed -> fail(failed.message());
        }
        return false;
    }

    private void fail(String why) {
        if (isFailed) return;
        isFailed = true;
        listener.failed(why);
    }
}
