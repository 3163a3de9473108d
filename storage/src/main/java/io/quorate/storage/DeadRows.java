package io.quorate.storage;

import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/// Counts the tombstones and overwritten versions that one scan steps over, by RocksDB's counters of the thread.
final class DeadRows {
    /// Dead rows below which a scan is not noted as [Garbage]: its seek costs more than they do.
    private static final int NOTED_MIN = 16;

    private final RocksDB db;
    private final long before;

    /// Begins to count, on the thread that scans.
    DeadRows(RocksDB db) {
        this.db = db;
        db.setPerfLevel(PerfLevel.ENABLE_COUNT);
        before = skipped();
    }

    private long skipped() {
        try (PerfContext counters = db.getPerfContext()) {
            return counters.getInternalKeySkippedCount() + counters.getInternalDeleteSkippedCount();
        }
    }

    /// The page of the scan with its count of dead rows, which are noted as garbage.
    ///
    /// @param liveCount rows that the scan has seen; RocksDB counts the step from each as a skipped key, too
    Page noted(Page page, long liveCount, Run run, Scan scan, Garbage garbage) {
        long count = Math.max(0, skipped() - before - liveCount);
        if (count >= NOTED_MIN)
            garbage.add(run, areaOf(scan.from()), areaOf(page.next().orElse(scan.to())), 0, count);
        return page.withDead(count);
    }

    private static int areaOf(RowKey key) {
        return Garbage.areaOf(key.bytes(), 0, key.bytes().length);
    }
}
