package io.quorate.storage;

import io.quorate.core.store.ChangedRow;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// Tells which rows the database certainly lacks. A write looks its row up first, and for a new row RocksDB asks the
/// filter of each write buffer and each level.
///
/// A scan fills a Bloom filter with the stored rows. It begins between two batches: it finds the rows of the earlier
/// ones, and the writer adds those of the later ones. Until the scan has ended, the former filter answers if both
/// fit the memory of the largest one; else RocksDB is asked.
///
/// A scan begins only after lookups in vain have cost as much as it will. A Bloom filter cannot forget, so a full one
/// is replaced in the same way. A filter that spares no lookups is dropped.
final class AbsenceFilter {
    /// The rows that one filter answers for.
    enum Scope {
        /// Tokens of `ONCE`. Nearly all are new, and their scan is short even in a large store.
        TOKENS(KeptRows.END_OF_LOCKS, KeptRows.TO, 48),
        /// Heads and elements.
        KEYS(RowKey.startOf(RowKey.HEAD_SPACE), RowKey.startOf(RowKey.END_OF_DATA_SPACES), 16);

        @SuppressWarnings("ImmutableEnumChecker") // a key is never changed
        private final RowKey from;

        @SuppressWarnings("ImmutableEnumChecker")
        private final RowKey to;

        /// Bytes that a small row takes in the files.
        private final int rowBytes;

        Scope(RowKey from, RowKey to, int rowBytes) {
            this.rowBytes = rowBytes;
            this.from = from;
            this.to = to;
        }

        boolean has(byte[] bytes, int start, int end) {
            if (this == TOKENS) return KeptRows.isOnce(bytes, start, end);
            int space = bytes[start] & 0xff;
            int kind = space % RowKey.SPACES_EACH;
            return space < RowKey.END_OF_DATA_SPACES && (kind == RowKey.HEAD_SPACE || kind == RowKey.ELEMENT_SPACE);
        }
    }

    /// The threads of a filter.
    ///
    /// @param writer runs tasks on the writer's thread, between two batches
    /// @param runs gives all runs that have rows, on that thread
    /// @param scanner runs the scans, which block
    record Threads(Executor writer, Supplier<List<Run>> runs, Executor scanner) {}

    /// Capacity of the smallest filter, which takes 4 MiB.
    static final long CAPACITY_MIN = 1 << 22;

    /// Lookups in vain after which a scan is considered.
    static final int MISSES_STEP = 1_024;

    /// Capacity for each row that a new filter begins with.
    private static final int GROWTH = 4;

    /// Rows and bytes that a scan reads in the time of one lookup.
    private static final int ROWS_PER_MISS = 8;

    private static final int BYTES_PER_MISS = 2_048;

    /// 2^64 divided by the golden ratio.
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /// A Bloom filter and the state of the scan that fills it.
    private static final class Generation {
        final BloomWords bits;

        /// Estimated size of the scanned rows, bytes.
        final long scannedBytes;

        /// Rows that the scan has found. Written before [#hasEnded].
        long foundCount;

        /// New rows that the writer has added.
        long addedCount;

        /// Writes since the writer has looked at [#isUsed].
        long writtenCount;

        /// True if the scan has read all rows.
        volatile boolean isWhole;

        volatile boolean hasEnded;
        volatile boolean isUsed = true;

        /// The full filter that answers until the scan has ended; null if there is none.
        volatile @Nullable Generation former;

        Generation(long capacity, long scannedBytes) {
            this.scannedBytes = scannedBytes;
            bits = new BloomWords(capacity);
        }

        boolean isSpent() {
            return hasEnded && (!isWhole || foundCount + addedCount > bits.capacity());
        }
    }

    private final RocksDB db;
    private final Scope scope;
    private final Threads threads;
    private final long capacityMin;
    private final long capacityMax;
    private volatile @Nullable Generation present;
    private volatile boolean isStopping;

    /// True while the writer's thread has not yet considered a scan.
    private volatile boolean isAsking;

    /// Lookups in vain that the writer does not know of. For the shard's thread.
    private long untoldCount;

    /// Lookups in vain that count towards the next scan. For the writer's thread.
    private long missCount;

    /// The cost of a scan in lookups, by the last estimate. For the writer's thread.
    private long price;

    /// Bytes of a small row; lowered if a scan finds more rows than expected. For the writer's thread.
    private long rowBytes;

    /// @param capacityMin rows that the smallest filter holds
    /// @param capacityMax rows that the largest filter holds; with more rows there is none
    AbsenceFilter(RocksDB db, Scope scope, Threads threads, long capacityMin, long capacityMax) {
        this.db = db;
        this.scope = scope;
        rowBytes = scope.rowBytes;
        this.threads = threads;
        this.capacityMin = Math.min(capacityMin, capacityMax);
        this.capacityMax = capacityMax;
    }

    /// True if no partition has a row. For the shard's thread.
    boolean lacks(RowKey row) {
        Generation generation = present;
        if (generation != null && !generation.isWhole) generation = generation.former;
        if (generation == null || !scope.has(row.bytes(), 0, row.bytes().length)) return false;
        if (generation.bits.mayHave(spread(row.hashCode()))) return false;
        if (!generation.isUsed) generation.isUsed = true;
        return true;
    }

    /// Learns that RocksDB was asked for a row in vain. For the shard's thread.
    void missed(RowKey row) {
        if (!scope.has(row.bytes(), 0, row.bytes().length) || ++untoldCount < MISSES_STEP || isAsking) return;
        long told = untoldCount;
        untoldCount = 0;
        isAsking = true;
        threads.writer().execute(() -> {
            isAsking = false;
            consider(told);
        });
    }

    /// Notes a change before it is written. For the writer's thread.
    void beforeWrite(ChangedRow row) {
        Generation generation = present;
        int end = row.keyFrom() + row.keyLength();
        if (generation == null || row.isDeleted() || !scope.has(row.keyBytes(), row.keyFrom(), end)) return;
        long hash = spread(RowKey.hashOf(row.keyBytes(), row.keyFrom(), end));
        if (generation.bits.add(hash)) generation.addedCount++;
        Generation former = generation.former;
        if (former != null) former.bits.add(hash);
        if (++generation.writtenCount < generation.bits.capacity() / GROWTH || !generation.hasEnded) return;
        if (!generation.isUsed) present = null;
        generation.isUsed = false;
        generation.writtenCount = 0;
    }

    /// Begins a new filter if one is needed and paid for.
    private void consider(long moreMisses) {
        Generation former = present;
        if (isStopping || former != null && !former.isSpent()) return;
        missCount += moreMisses;
        if (missCount < price) return;
        if (former != null && former.foundCount > 0)
            rowBytes = Math.clamp(former.scannedBytes / former.foundCount, 1, scope.rowBytes);
        List<Run> runs = threads.runs().get();
        long bytes = 0;
        for (Run run : runs) bytes += Compactions.bytesBetween(db, run.keyOf(scope.from), run.keyOf(scope.to));
        long rowCount = Math.min(bytes / rowBytes, storedCount());
        // RocksDB's estimates may be too low.
        if (former != null && former.foundCount > former.bits.capacity())
            rowCount = Math.max(rowCount, former.foundCount);
        price = Math.max(rowCount / ROWS_PER_MISS, bytes / BYTES_PER_MISS);
        if (missCount < price) return;
        missCount = 0;
        long capacity = Math.clamp(GROWTH * rowCount, capacityMin, capacityMax);
        if (former != null && (!former.isWhole || former.bits.capacity() + capacity > capacityMax)) former = null;
        if (former == null) present = null; // its memory may be needed for the next one
        if (rowCount > capacityMax) return;
        var next = new Generation(capacity, bytes);
        next.former = former;
        present = next;
        threads.scanner().execute(() -> fill(next, runs));
    }

    /// RocksDB's estimate of all its rows.
    private long storedCount() {
        try {
            return db.getLongProperty("rocksdb.estimate-num-keys");
        } catch (RocksDBException failure) {
            throw new IllegalStateException("RocksDB does not know one of its properties", failure);
        }
    }

    private void fill(Generation generation, List<Run> runs) {
        try {
            for (Run run : runs) scan(run, generation);
            generation.isWhole = !isStopping;
        } catch (RocksDBException failure) {
            // Reported to the request whose row lies in the damaged block: this filter answers nothing.
        } finally {
            generation.former = null;
            generation.hasEnded = true;
        }
    }

    private void scan(Run run, Generation generation) throws RocksDBException {
        int start = run.prefix().length;
        try (var end = new Slice(run.keyOf(scope.to));
                var options = new ReadOptions().setIterateUpperBound(end).setFillCache(false);
                RocksIterator rows = db.newIterator(options)) {
            for (rows.seek(run.keyOf(scope.from)); rows.isValid() && !isStopping; rows.next()) {
                byte[] key = rows.key();
                if (!scope.has(key, start, key.length)) continue;
                generation.bits.add(spread(RowKey.hashOf(key, start, key.length)));
                generation.foundCount++;
            }
            rows.status();
        }
    }

    /// 64 bits, both halves of which depend on all 32 of a hash.
    private static long spread(int hash) {
        long product = hash * SPREAD;
        return (product ^ product >>> 32) * SPREAD ^ product >>> 32;
    }

    /// Ends a scan early, because the store is closed.
    void stop() {
        isStopping = true;
    }
}
