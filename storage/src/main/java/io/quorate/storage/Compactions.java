package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import io.quorate.storage.Garbage.Span;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/// Compacts the ranges whose [Garbage] is worth it. RocksDB itself compacts only when a level grows, and deletions
/// hardly make one grow: their space would stay taken, and reads would step over their tombstones.
///
/// The cost of a compaction is the bytes that it rewrites. Its worth is the bytes that it frees, and the time that
/// reads have lost, as the bytes that could have been rewritten meanwhile. A range is compacted once its worth reaches
/// its cost, so this work stays in proportion to the deletions, whatever the size of the store.
final class Compactions implements AutoCloseable {
    /// Time between two calls of [#look()].
    static final long LOOK_MILLIS = 1_000;
    /// Looks without much new garbage after which the deletions count as over.
    static final int CALM_LOOKS_MIN = 2;
    /// The same while the store takes many writes. Moves delete in steps, and each pause would cost a compaction.
    static final int BUSY_LOOKS_MIN = 120;
    /// Rows that are written between two looks, from which on the store is busy.
    static final int BUSY_ROWS = 50;

    /// Once the deletions are over, a freed byte is worth so many rewritten ones. While they last it is worth one: the
    /// range would soon have to be compacted again.
    private static final int CALM_WORTH = 10;
    /// New garbage of a look is not much if there is this many times as much.
    private static final int CALM_SHARE = 256;
    /// Bytes that a compaction rewrites in the time that a read takes to step over a dead row.
    private static final int STEP_BYTES = 32;
    /// Least cost of a compaction, for its flush and its syncs.
    private static final long COST_BYTES_MIN = 16L << 20;
    /// Bytes of level 0 and the level below, whose files span all keys: a compaction of any range may rewrite them.
    private static final long UPPER_LEVELS_BYTES = 512L << 20;
    /// Size of a file. Spans that lie closer together share files, and are compacted as one.
    private static final long FILE_BYTES = 64L << 20;
    private static final byte[] FIRST_KEY = {0};
    private static final byte[] END_OF_KEYS = {(byte) 0xff};

    private final RocksDB db;
    private final long levelBytes;
    private final long stepBytes;
    private final Path folder;
    private final Garbage garbage;
    private final Supplier<OrderedStore.Outcome> flush;
    /// The last level is rewritten, too: a file may have been moved there with its tombstones.
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);

    private long seenBytes;
    private long seenSequence;
    private int calmLooks;
    private boolean areDeletionsOver;
    /// Worth of all garbage when no range was worth a compaction. An idle store does not weigh its ranges again.
    private long judgedWorth;

    /// @param flush writes the write buffers to files; blocks
    Compactions(RocksDatabase database, Path folder, Garbage garbage, Supplier<OrderedStore.Outcome> flush) {
        db = database.db();
        levelBytes = database.levelBytes();
        stepBytes = database.compactionBytesMax();
        this.folder = folder;
        this.garbage = garbage;
        this.flush = flush;
        noteFiles();
    }

    /// Notes the tombstones that an earlier process has left in files, each for a row of average size.
    private void noteFiles() {
        List<LiveFileMetaData> files = db.getLiveFilesMetaData();
        long bytes = files.stream().mapToLong(LiveFileMetaData::size).sum();
        long rowCount = files.stream()
                .mapToLong(file -> file.numEntries() - file.numDeletions())
                .sum();
        for (LiveFileMetaData file : files) {
            if (file.numDeletions() == 0) continue;
            byte[] end = Arrays.copyOf(file.largestKey(), file.largestKey().length + 1);
            long deadBytes = Math.min(bytes, file.numDeletions() * (bytes / Math.max(1, rowCount)));
            garbage.add(new Span(file.smallestKey(), end, deadBytes, 0));
        }
    }

    /// Compacts what is worth it now. Blocks meanwhile.
    synchronized void look() {
        long sequence = db.getLatestSequenceNumber();
        boolean isBusy = sequence - seenSequence >= BUSY_ROWS;
        seenSequence = sequence;
        List<Span> spans = garbage.spans();
        Span all = spans.stream().reduce(Span::with).orElse(null);
        if (all == null) return;
        long addedBytes = garbage.addedBytes();
        boolean isCalm = (addedBytes - seenBytes) * CALM_SHARE <= all.bytes();
        calmLooks = isCalm ? Math.min(calmLooks + 1, BUSY_LOOKS_MIN) : 0;
        areDeletionsOver = calmLooks >= (isBusy ? BUSY_LOOKS_MIN : CALM_LOOKS_MIN);
        seenBytes = addedBytes;
        if (Math.abs(worthOf(all) - judgedWorth) < COST_BYTES_MIN) return;
        judgedWorth = worthOf(all);
        long storeBytes = bytesBetween(db, FIRST_KEY, END_OF_KEYS);
        for (Span range : worthOf(all) >= storeBytes ? List.of(all) : groupsOf(spans)) {
            long bytes = Math.min(storeBytes, bytesBetween(db, range.from(), range.to()) + UPPER_LEVELS_BYTES);
            if (worthOf(range) < Math.max(COST_BYTES_MIN, bytes)) continue;
            judgedWorth = 0;
            compact(range, bytes - range.bytes());
        }
    }

    private long worthOf(Span span) {
        return span.bytes() * (areDeletionsOver ? CALM_WORTH : 1) + span.steps() * STEP_BYTES;
    }

    /// The spans that are worth their own bytes, joined where they lie close together.
    private List<Span> groupsOf(List<Span> spans) {
        List<Span> groups = new ArrayList<>();
        for (Span span : spans) {
            if (worthOf(span) < bytesBetween(db, span.from(), span.to())) continue;
            boolean isClose =
                    !groups.isEmpty() && bytesBetween(db, groups.getLast().to(), span.from()) <= FILE_BYTES;
            groups.add(isClose ? groups.removeLast().with(span) : span);
        }
        return groups;
    }

    /// Compacts a range, in smaller steps if the disk lacks room for its live rows. Waits if it lacks room for the
    /// first step, which takes all of level 0: a compaction that fills the disk would stop all writes.
    private void compact(Span range, long liveBytes) {
        long freeBytes = folder.toFile().getUsableSpace();
        long firstBytes = db.getLiveFilesMetaData().stream()
                .filter(file -> file.level() == 0)
                .mapToLong(LiveFileMetaData::size)
                .sum();
        try {
            if (freeBytes <= Math.clamp(liveBytes, 0, firstBytes + levelBytes)) return;
            boolean isTight = freeBytes / 2 < Math.min(liveBytes, stepBytes);
            if (isTight) limitSteps(freeBytes / 2);
            compact(range);
            if (isTight) limitSteps(stepBytes);
        } catch (RocksDBException failure) {
            // No room for the file with the options: the next look tries again.
        }
    }

    private void limitSteps(long bytes) throws RocksDBException {
        db.setOptions(MutableColumnFamilyOptions.builder()
                .setMaxCompactionBytes(bytes)
                .build());
    }

    private void compact(Span range) {
        garbage.forget(range);
        try {
            if (flush.get() instanceof OrderedStore.Outcome.Done) {
                db.compactRange(db.getDefaultColumnFamily(), range.from(), range.to(), options);
                return;
            }
        } catch (RocksDBException failure) {
            // Cancelled, or RocksDB has stopped: then the next write reports the cause.
        }
        garbage.add(range);
    }

    /// Approximate size of the keys with `from <= key < to` in files and write buffers, dead ones included. Reads only
    /// indexes.
    static long bytesBetween(RocksDB db, byte[] from, byte[] to) {
        if (Arrays.compareUnsigned(from, to) >= 0) return 0;
        try (var start = new Slice(from);
                var end = new Slice(to)) {
            List<Range> range = List.of(new Range(start, end));
            return db.getApproximateSizes(
                            range, SizeApproximationFlag.INCLUDE_FILES, SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        }
    }

    /// Lets level 0 grow past its limit, so that writes and flushes no longer wait for a compaction. For any thread.
    void releaseWrites() {
        try {
            db.setOptions(MutableColumnFamilyOptions.builder()
                    .setDisableAutoCompactions(true)
                    .build());
        } catch (RocksDBException failure) {
            // No room for the file with the options. RocksDB has applied the option before it writes that file.
        }
    }

    /// Abandons the compactions under way, and lets no other begin. That includes RocksDB's own, because the compaction
    /// of a range waits for them. Later flushes fail, and a write that needs one never ends. For any thread, before
    /// [#close()].
    void cancel() {
        db.cancelAllBackgroundWork(false);
    }

    @Override
    public void close() {
        options.close();
    }
}
