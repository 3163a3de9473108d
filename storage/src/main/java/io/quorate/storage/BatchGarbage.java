package io.quorate.storage;

import io.quorate.core.store.ChangedRow;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Estimates the [Garbage] that one batch leaves: deleted rows, and rows that lose most of their value.
///
/// A deletion does not say how large its row was. So a sample of the rows is looked up before the batch is written,
/// and each stands for the next ones of its kind.
final class BatchGarbage {
    /// Changes for each lookup, which takes some microseconds.
    private static final int CHANGES_PER_SAMPLE = 256;
    /// Bytes of a row or a tombstone in a write buffer, beside its key and value.
    private static final int ENTRY_BYTES = 24;
    /// Bytes that a range tombstone counts as, beside the rows in its range. Every read pays for each one.
    private static final int RANGE_TOMBSTONE_BYTES = 64 << 10;
    /// Least bytes that a value must lose to count. Other overwritten values are left to RocksDB's own compactions.
    private static final int SHRUNK_BYTES_MIN = 128;

    private static final byte[] NO_BYTES = new byte[0];

    /// The garbage in one area of a run.
    private static final class Tally {
        private final Run run;
        private final int area;
        private long bytes;

        Tally(Run run, int area) {
            this.run = run;
            this.area = area;
        }
    }

    private final RocksDB db;
    private final ReadOptions uncached;
    /// For the puts and the deletions of each kind of row: their number, and the bytes that the last sample has freed.
    private final int[] counts = new int[2 * RowKey.SPACES_EACH];

    private final long[] freedBytes = new long[counts.length];
    private final List<Tally> tallies = new ArrayList<>();
    private final List<Garbage.Span> ranges = new ArrayList<>();

    BatchGarbage(RocksDB db, ReadOptions uncached) {
        this.db = db;
        this.uncached = uncached;
    }

    /// Notes a change before it is written. The changes of a run come in the order of keys.
    void changes(Run run, ChangedRow row) {
        int space = row.keyBytes()[row.keyFrom()] & 0xff;
        if (space == RowKey.META_SPACE) return;
        int sort = 2 * (space % RowKey.SPACES_EACH) + (row.isDeleted() ? 1 : 0);
        if (counts[sort]++ % CHANGES_PER_SAMPLE == 0) freedBytes[sort] = freedBy(run, row);
        long bytes = freedBytes[sort] + (row.isDeleted() ? 2L * (ENTRY_BYTES + row.keyLength()) : 0);
        if (bytes == 0) return;
        int area = Garbage.areaOf(row.keyBytes(), row.keyFrom(), row.keyLength());
        Tally last = tallies.isEmpty() ? null : tallies.getLast();
        if (last == null || last.area != area || last.run.number() != run.number()) tallies.add(new Tally(run, area));
        tallies.getLast().bytes += bytes;
    }

    private long freedBy(Run run, ChangedRow row) {
        var key = new RowKey(Arrays.copyOfRange(row.keyBytes(), row.keyFrom(), row.keyFrom() + row.keyLength()));
        try {
            long freed = Math.max(0, db.get(uncached, run.keyOf(key), NO_BYTES)) - (long) row.valueLength();
            return row.isDeleted() || freed >= Math.max(SHRUNK_BYTES_MIN, row.valueLength()) ? freed : 0;
        } catch (RocksDBException failure) {
            return 0; // damage is reported to the requests that read the row
        }
    }

    /// Notes the deletion of the keys with `from <= key < to` before it is written.
    void deletes(byte[] from, byte[] to) {
        ranges.add(new Garbage.Span(from, to, RANGE_TOMBSTONE_BYTES + Compactions.bytesBetween(db, from, to), 0));
    }

    /// Called once the batch is written: a compaction that began earlier would leave its garbage.
    void addTo(Garbage garbage) {
        for (Tally tally : tallies) garbage.add(tally.run, tally.area, tally.area, tally.bytes, 0);
        ranges.forEach(garbage::add);
    }
}
