package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.rocksdb.ByteBufferGetStatus;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Reads several rows in one call, for [ExpectedRows]. RocksDB then asks the filter of each file once for all of them.
/// Blocks. Thread-safe.
final class AheadReads implements AutoCloseable {
    /// Room for the longest key that is expected, with the prefix of its run.
    private static final int KEY_BYTES = ExpectedRows.VALUE_BYTES_MAX + 16;

    /// Bytes of values after which a call opens no further file.
    private static final long CALL_BYTES_MAX = 1 << 20;

    /// After a value of more bytes, [#SINGLE_ROWS] rows are read singly: one call holds the blocks of all its rows.
    private static final int LARGE_BYTES = 64 << 10;

    private static final int SINGLE_ROWS = 1_024;

    /// The buffers of one thread.
    private record Buffers(List<ByteBuffer> keys, List<ByteBuffer> values) {
        Buffers() {
            this(allocate(KEY_BYTES), allocate(ExpectedRows.VALUE_BYTES_MAX));
        }

        private static List<ByteBuffer> allocate(int bytes) {
            return Stream.generate(() -> ByteBuffer.allocateDirect(bytes))
                    .limit(ExpectedRows.TOGETHER_MAX)
                    .toList();
        }
    }

    private static final ThreadLocal<Buffers> BUFFERS = ThreadLocal.withInitial(Buffers::new);

    private final RocksDB db;
    private final ReadOptions uncached = new ReadOptions().setFillCache(false).setValueSizeSoftLimit(CALL_BYTES_MAX);
    private final ReadOptions cached = new ReadOptions();

    /// Number of the next rows that are read singly.
    private final AtomicInteger singleCount = new AtomicInteger();

    AheadReads(RocksDB db) {
        this.db = db;
    }

    /// The block of a long value goes into the block cache instead.
    ///
    /// @param keys as the database has them; at most [ExpectedRows#TOGETHER_MAX]
    /// @return for each key its value, [OrderedStore#ABSENT] or [OrderedStore#NOT_RESIDENT]
    List<byte[]> read(List<byte[]> keys) {
        List<byte[]> values = new ArrayList<>(keys.size());
        try {
            while (values.size() < keys.size()) {
                boolean isSingle = singleCount.get() > 0 && singleCount.decrementAndGet() >= 0;
                readTogether(keys.subList(values.size(), isSingle ? values.size() + 1 : keys.size()), values);
            }
        } catch (RocksDBException failure) {
            // Reported to the request that reads the row.
            while (values.size() < keys.size()) values.add(OrderedStore.NOT_RESIDENT);
        }
        return values;
    }

    private void readTogether(List<byte[]> keys, List<byte[]> values) throws RocksDBException {
        Buffers buffers = BUFFERS.get();
        int count = keys.size();
        for (int i = 0; i < count; i++) {
            buffers.keys().get(i).clear().put(keys.get(i)).flip();
            buffers.values().get(i).clear();
        }
        List<ByteBufferGetStatus> found = db.multiGetByteBuffers(
                uncached, buffers.keys().subList(0, count), buffers.values().subList(0, count));

        for (int i = 0; i < count; i++) {
            ByteBufferGetStatus its = found.get(i);
            Status.Code code = its.status.getCode();
            if (code != Status.Code.Ok) {
                values.add(code == Status.Code.NotFound ? OrderedStore.ABSENT : OrderedStore.NOT_RESIDENT);
            } else if (its.requiredSize > ExpectedRows.VALUE_BYTES_MAX) {
                if (its.requiredSize > LARGE_BYTES) singleCount.set(SINGLE_ROWS);
                int _ = db.get(cached, keys.get(i), new byte[0]);
                values.add(OrderedStore.NOT_RESIDENT);
            } else {
                byte[] value = new byte[its.requiredSize];
                buffers.values().get(i).clear().get(value);
                values.add(value);
            }
        }
    }

    @Override
    public void close() {
        uncached.close();
        cached.close();
    }
}
