package io.quorate.storage;

import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Slows compactions down while they would take the processors from requests, and nothing makes them urgent.
///
/// A compaction takes a whole core for as long as it lasts. On a small machine that halves the throughput, although a
/// store with light writes has minutes to finish it. Heavy writes, and a growing level 0, lift the limit.
///
/// If compactions fall behind all the same, writes are slowed down instead. Otherwise they would run at full speed into
/// the limit of level 0, and then stop for a whole compaction.
final class CompactionPace implements AutoCloseable {
    /// Time between two calls of [#look].
    static final long LOOK_MILLIS = 500;

    /// Bytes a second that no compaction reaches.
    static final long UNLIMITED = 4L << 30;

    /// The limiter hands out the bytes of so many microseconds at once. A lower limit begins when they are used up.
    private static final long PERIOD_MICROS = 5_000;

    /// Bytes a second that a slow compaction reads and writes, beside a multiple of the new rows.
    private static final long SLOW_BYTES = 2L << 20;

    private static final int REWRITES = 4;

    /// New bytes a second from which on writes count as load, and as heavy load.
    private static final long LIGHT_BYTES = 16L << 10;

    private static final long HEAVY_BYTES = 2L << 20;

    /// Level 0 is urgent from here on. Writes stop at [RocksDatabase#LEVEL_0_FILES_MAX] files.
    private static final int URGENT_FILES = 19;

    private static final long URGENT_BYTES = 640L << 20;

    /// Total pause while one write buffer fills, with [#URGENT_FILES] files in level 0. Each further file doubles it.
    private static final long BUFFER_NANOS = 2_000_000_000;

    /// Longest pause for one write. Snapshots and marks wait behind it.
    private static final long PAUSE_NANOS_MAX = 2_000_000_000;

    /// Time after which a pause looks whether it is still needed.
    private static final long PAUSE_STEP_NANOS = 20_000_000;

    /// Share of the processors' time from which on they are short.
    private static final double BUSY_LOAD = 0.7;

    /// Weight of the last look in the mean of the new bytes.
    private static final double NEWEST_WEIGHT = 0.25;

    private final RateLimiter limiter =
            new RateLimiter(UNLIMITED, PERIOD_MICROS, RateLimiter.DEFAULT_FAIRNESS, RateLimiterMode.ALL_IO);
    private final LongAdder written = new LongAdder();
    private double bytesASecond;
    private int flushCount;
    private volatile boolean hasEnded;

    /// Limits flushes and compactions. Their reads count, too: one that drops dead rows writes little.
    RateLimiter limiter() {
        return limiter;
    }

    /// Counts new rows. For any thread.
    void wrote(long bytes) {
        written.add(bytes);
    }

    /// Runs a flush without a limit, because somebody waits for it.
    <T> T unlimited(Supplier<T> flush) {
        synchronized (this) {
            flushCount++;
            limiter.setBytesPerSecond(UNLIMITED);
        }
        try {
            return flush.get();
        } finally {
            synchronized (this) {
                flushCount--;
            }
        }
    }

    /// @param load as of [#rate]
    void look(RocksDB db, DoubleSupplier load) {
        bytesASecond += NEWEST_WEIGHT * ((double) written.sumThenReset() * 1_000 / LOOK_MILLIS - bytesASecond);
        long rate = UNLIMITED;
        if (bytesASecond >= LIGHT_BYTES && !isFlushing(db)) {
            var level0 = db.getColumnFamilyMetaData().levels().getFirst();
            rate = rate((long) bytesASecond, level0.files().size(), level0.size(), load.getAsDouble());
        }
        synchronized (this) {
            if (flushCount == 0) limiter.setBytesPerSecond(rate);
        }
    }

    /// The bytes a second that compactions may read and write.
    ///
    /// @param load the share of the time that the processors work; negative if it is unknown
    static long rate(long newBytesASecond, int level0Files, long level0Bytes, double load) {
        boolean isUrgent = newBytesASecond >= HEAVY_BYTES || level0Files >= URGENT_FILES || level0Bytes >= URGENT_BYTES;
        return isUrgent || load < BUSY_LOAD ? UNLIMITED : SLOW_BYTES + REWRITES * newBytesASecond;
    }

    /// Waits before a write, while level 0 has too many files.
    ///
    /// @param bufferShare the size of the write, as a share of a write buffer
    void pause(RocksDB db, double bufferShare) throws RocksDBException {
        long began = System.nanoTime();
        while (!hasEnded) {
            long files = Long.parseLong(db.getProperty("rocksdb.num-files-at-level0"));
            long left = pauseNanos(files, bufferShare) - (System.nanoTime() - began);
            if (left <= 0) return;
            LockSupport.parkNanos(Math.min(left, PAUSE_STEP_NANOS));
        }
    }

    static long pauseNanos(long level0Files, double bufferShare) {
        if (level0Files < URGENT_FILES) return 0;
        double nanos = bufferShare * BUFFER_NANOS * Math.pow(2, (double) (level0Files - URGENT_FILES));
        return (long) Math.min(nanos, PAUSE_NANOS_MAX);
    }

    private static boolean isFlushing(RocksDB db) {
        try {
            return db.getLongProperty("rocksdb.num-immutable-mem-table") > 0;
        } catch (RocksDBException failure) {
            throw new IllegalStateException("RocksDB does not know one of its properties", failure);
        }
    }

    /// Lifts the limit and ends the pauses for good, so that RocksDB can close.
    synchronized void end() {
        hasEnded = true;
        flushCount++;
        limiter.setBytesPerSecond(UNLIMITED);
    }

    @Override
    public void close() {
        limiter.close();
    }
}
