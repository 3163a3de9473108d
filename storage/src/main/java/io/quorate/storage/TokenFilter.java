package io.quorate.storage;

import io.quorate.core.partition.KeyHash;
import io.quorate.core.store.ChangedRow;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.RowKey;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// Tells which tokens of `ONCE` the database certainly lacks. Nearly all tokens are new, and RocksDB would ask the
/// filter of each write buffer and each level for them.
///
/// A Bloom filter cannot forget. So a new one replaces it when it is full, and a scan adds the stored tokens to that.
/// The scan begins between two batches: it finds the tokens of the earlier ones, and the writer adds those of the later
/// ones. Until the scan has ended, RocksDB is asked.
final class TokenFilter {
    /// Capacity of the smallest filter, which takes 1 MiB.
    static final long CAPACITY_MIN = 1 << 20;

    /// Capacity for each token that a new filter begins with. So about one row is scanned for three that are written.
    private static final int GROWTH = 4;

    /// One filter, and the result of its scan.
    private static final class Generation {
        final BloomWords bits;

        /// Tokens that the scan has found. Written before [#hasEnded].
        long foundCount;

        /// True if the scan has read all tokens.
        volatile boolean isWhole;

        volatile boolean hasEnded;

        Generation(long capacity) {
            bits = new BloomWords(capacity);
        }
    }

    private final RocksDB db;
    private final Executor scanner;
    private final long capacityMin;
    private final long capacityMax;

    /// Null until a token is written: a store without `ONCE` takes no memory.
    private volatile @Nullable Generation present;

    private volatile boolean isStopping;

    /// Tokens that were written and deleted since the present filter began. For the writer's thread.
    private long writtenCount;

    private long deletedCount;

    /// @param scanner runs the scans, which block
    /// @param capacityMin tokens that the smallest filter holds
    /// @param capacityMax tokens that the largest filter holds; with more tokens RocksDB is asked more often
    TokenFilter(RocksDB db, Executor scanner, long capacityMin, long capacityMax) {
        this.db = db;
        this.scanner = scanner;
        this.capacityMin = capacityMin;
        this.capacityMax = Math.max(capacityMin, capacityMax);
    }

    /// True if a row is a token that no partition has. For any thread.
    boolean lacks(RowKey row) {
        if (!KeptRows.isOnce(row)) return false;
        Generation generation = present;
        return generation != null && generation.isWhole && !generation.bits.mayHave(KeyHash.of(row.bytes()));
    }

    /// Notes a change before it is written. For the writer's thread.
    void beforeWrite(ChangedRow row) {
        if (!KeptRows.isOnce(row)) return;
        if (row.isDeleted()) {
            deletedCount++;
            return;
        }
        writtenCount++;
        Generation generation = present;
        if (generation == null) return;
        generation.bits.add(
                KeyHash.of(Arrays.copyOfRange(row.keyBytes(), row.keyFrom(), row.keyFrom() + row.keyLength())));
    }

    /// Begins a new filter if one is due. For the writer's thread, between two batches.
    ///
    /// @param runs gives all runs that have rows
    void betweenBatches(Supplier<List<Run>> runs) {
        Generation former = present;
        if (former == null ? writtenCount == 0 : !isSpent(former)) return;
        long storedCount = (former == null ? 0 : former.foundCount) + writtenCount - deletedCount;
        var next = new Generation(Math.clamp(GROWTH * storedCount, capacityMin, capacityMax));
        writtenCount = 0;
        deletedCount = 0;
        present = next;
        List<Run> all = runs.get();
        scanner.execute(() -> fill(next, all));
    }

    /// True if a filter is full. The largest one stays until its scan is paid for, or scans would never end.
    private boolean isSpent(Generation generation) {
        if (!generation.hasEnded) return false;
        long capacity = generation.bits.capacity();
        if (generation.foundCount + writtenCount <= capacity) return false;
        return capacity < capacityMax || writtenCount >= generation.foundCount;
    }

    private void fill(Generation generation, List<Run> runs) {
        try {
            for (Run run : runs) scan(run, generation);
            generation.isWhole = !isStopping;
        } catch (RocksDBException failure) {
            // Reported to the request whose token lies in the damaged block: this filter answers nothing.
        } finally {
            generation.hasEnded = true;
        }
    }

    private void scan(Run run, Generation generation) throws RocksDBException {
        try (var end = new Slice(run.keyOf(KeptRows.TO));
                var options = new ReadOptions().setIterateUpperBound(end).setFillCache(false);
                RocksIterator tokens = db.newIterator(options)) {
            for (tokens.seek(run.keyOf(KeptRows.END_OF_LOCKS)); tokens.isValid() && !isStopping; tokens.next()) {
                generation.bits.add(KeyHash.of(run.rowOf(tokens.key())));
                generation.foundCount++;
            }
            tokens.status();
        }
    }

    /// Ends a scan early, because the store is closed.
    void stop() {
        isStopping = true;
    }
}
