package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.KeyMayExist;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// Reads on the shard's thread. They use the write buffers, cached blocks and Bloom filters, and the files while
/// [InlineReads] allows it.
///
/// A lookup without the files calls `keyMayExist` rather than `get`. Both search the same places, but `get` reports
/// "not in memory" by an exception, which costs three times as much as the lookup. Direct buffers are reused, because
/// an array would be copied twice and pinned.
final class MemoryReads implements AutoCloseable {
    /// Largest key that fits the reused buffer; longer keys are looked up by `get`.
    private static final int KEY_BYTES = 1024;
    /// Largest value that fits the reused buffer; a larger or empty value costs a second lookup by `get`.
    private static final int VALUE_BYTES = 16 * 1024;
    /// Most dead rows in a row that the shard's thread steps over: some milliseconds. A reader's thread takes more.
    private static final int SKIPPED_MAX = 16_384;

    /// Time after which a scan reads no further block from the files, and is left to a reader's thread.
    private static final long FILES_MICROS_MAX = 3_000;

    /// After so many heads in a row that were not in memory, only one of so many is looked for. A search in vain takes
    /// a
    /// third as long as the read that follows.
    static final int COLD_HEADS = 16;

    private final RocksDB db;
    private final Garbage garbage;
    private final LookedPages looked = new LookedPages();
    private final RowCopier copier = new RowCopier();
    private final ReadOptions memoryOnly = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);
    private final ReadOptions withFiles = new ReadOptions();
    /// The neighbours of a head row are random keys: its block is not worth a place in the block cache.
    private final ReadOptions headWithFiles = new ReadOptions().setFillCache(false);

    private final ByteBuffer keyBuffer = ByteBuffer.allocateDirect(KEY_BYTES);
    private final ByteBuffer valueBuffer = ByteBuffer.allocateDirect(VALUE_BYTES);
    /// Null if files are never read.
    private @Nullable InlineReads inline;

    /// Heads that were asked for since one was answered from memory.
    private long coldCount;

    /// @param garbage is told of the dead rows that scans step over
    MemoryReads(RocksDB db, Garbage garbage) {
        this.db = db;
        this.garbage = garbage;
    }

    /// Allows lookups in the files.
    void readFiles(InlineReads judge) {
        inline = judge;
    }

    /// @return the value, [OrderedStore#ABSENT] or [OrderedStore#NOT_RESIDENT]
    byte[] get(Run run, RowKey row) {
        byte[] key = row.bytes();
        if (run.prefix().length + key.length > KEY_BYTES) return getSlowly(run.keyOf(row));
        keyBuffer.clear();
        keyBuffer.put(run.prefix()).put(key).flip();
        valueBuffer.clear();
        if (inline != null && inline.begin()) return getFromFiles(inline, run, row);
        if (row.kind() != RowKey.HEAD_SPACE) return getFromMemory(run, row);
        if (++coldCount > COLD_HEADS && coldCount % COLD_HEADS != 0) return OrderedStore.NOT_RESIDENT;
        byte[] value = getFromMemory(run, row);
        if (!OrderedStore.isNotResident(value)) coldCount = 0;
        return value;
    }

    /// True while hardly any head is in memory.
    boolean areHeadsCold() {
        return coldCount > COLD_HEADS;
    }

    private byte[] getFromMemory(Run run, RowKey row) {
        KeyMayExist found = db.keyMayExist(memoryOnly, keyBuffer, valueBuffer);
        return switch (found.exists) {
            case kNotExist -> OrderedStore.ABSENT;
            case kExistsWithoutValue -> OrderedStore.NOT_RESIDENT;
            // keyMayExist also reports an empty value when a file's index was not in memory.
            case kExistsWithValue ->
                found.valueLength > 0 && found.valueLength <= VALUE_BYTES
                        ? take(found.valueLength)
                        : getSlowly(run.keyOf(row));
        };
    }

    private byte[] getFromFiles(InlineReads begun, Run run, RowKey row) {
        try {
            ReadOptions options = row.kind() == RowKey.HEAD_SPACE ? headWithFiles : withFiles;
            int length = db.get(options, keyBuffer, valueBuffer);
            if (length == RocksDB.NOT_FOUND) return OrderedStore.ABSENT;
            if (length <= VALUE_BYTES) return take(length);
            byte[] value = db.get(options, run.keyOf(row));
            return value == null ? OrderedStore.ABSENT : value;
        } catch (RocksDBException failure) {
            return OrderedStore.NOT_RESIDENT; // reported by the fetch that follows, as below
        } finally {
            begun.end();
        }
    }

    private byte[] take(int length) {
        byte[] value = new byte[length];
        valueBuffer.clear();
        valueBuffer.get(0, value);
        return value;
    }

    private byte[] getSlowly(byte[] key) {
        try {
            byte[] value = db.get(memoryOnly, key);
            return value == null ? OrderedStore.ABSENT : value;
        } catch (RocksDBException failure) {
            // A damaged block is reported by the fetch that follows: only a fetch can return an error.
            return OrderedStore.NOT_RESIDENT;
        }
    }

    /// @return null if a block that the scan needs is not in memory and may not be read, or if the scan meets too many
    ///     dead rows
    @Nullable
    Page look(Run run, Scan scan) {
        Page known = looked.get(run, scan);
        if (known != null) return known;
        var dead = new DeadRows(db);
        Page page = seek(run, scan, false);
        if (page == null && inline != null && inline.begin()) {
            dead = new DeadRows(db);
            page = seekInFiles(inline, run, scan);
        }
        if (page == null) return null;
        looked.put(run, scan, page);
        return dead.noted(page, page.rows().size(), run, scan, garbage);
    }

    /// Drops cached pages: rows have changed.
    void changed() {
        looked.clear();
    }

    private @Nullable Page seekInFiles(InlineReads begun, Run run, Scan scan) {
        try {
            return seek(run, scan, true);
        } finally {
            begun.end();
        }
    }

    private @Nullable Page seek(Run run, Scan scan, boolean readsFiles) {
        try (var end = new Slice(run.keyOf(scan.to()));
                var options = new ReadOptions()
                        .setReadTier(readsFiles ? ReadTier.READ_ALL_TIER : ReadTier.BLOCK_CACHE_TIER)
                        .setDeadline(readsFiles ? System.currentTimeMillis() * 1_000 + FILES_MICROS_MAX : 0)
                        .setMaxSkippableInternalKeys(SKIPPED_MAX)
                        .setIterateUpperBound(end);
                RocksIterator iterator = db.newIterator(options)) {
            List<Page.Row> rows = new ArrayList<>();
            long bytes = 0;
            for (iterator.seek(run.keyOf(scan.from())); iterator.isValid(); iterator.next()) {
                byte[] key = copier.key(iterator);
                byte[] value = copier.value(iterator);
                scan.keep(run.rowOf(key), value, rows);
                bytes += key.length + (long) value.length;
                // Stops here: the step to the next row may pass any number of deleted ones.
                if (rows.size() == scan.rowCountMax() || scan.isFull(bytes)) return scan.endingWith(rows);
            }
            iterator.status(); // throws if the iterator failed rather than reached its bound
            return new Page(rows, Optional.empty());
        } catch (RocksDBException failure) {
            return null; // reported by the fetch that follows, as above
        }
    }

    @Override
    public void close() {
        memoryOnly.close();
        withFiles.close();
        headWithFiles.close();
    }
}
