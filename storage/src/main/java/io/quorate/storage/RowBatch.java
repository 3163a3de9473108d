package io.quorate.storage;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Encodes write sets as one RocksDB write batch, sorted by row and with only the last change of each row.
///
/// Sorted, because RocksDB inserts a row of a large sorted batch in a third of the time that a random one takes.
/// Encoded here, because a JNI call for each row would double the cost.
///
/// ```text
/// batch:  | sequence u64 = 0 | count u32, little-endian | change... |
/// change: | 0x01 | key sized | value sized |  put
///         | 0x00 | key sized |                delete
///         | 0x0f | from sized | to sized |    delete range
/// ```
///
/// @see <a href="https://github.com/facebook/rocksdb/blob/main/db/write_batch.cc">the comment on top of RocksDB's
///     write_batch.cc</a>
final class RowBatch {
    private static final int PUT = 0x01;
    private static final int DELETE = 0x00;
    private static final int DELETE_RANGE = 0x0f;

    /// The batch of one partition.
    ///
    /// @param run the run that holds the partition's rows
    record Part(int partition, Run run, OrderedStore.Batch batch) {}

    /// Changes to the rows of one run.
    private record Changes(Run run, List<WriteSet.Change> inOrder) {}

    private RowBatch() {}

    /// Encodes the write sets of several partitions, followed by their new marks.
    ///
    /// The size is computed first: RocksDB needs an array of exactly that size, and growing or copying one would
    /// put a second large value on the heap.
    static byte[] encode(List<Part> parts) {
        List<Changes> all = new ArrayList<>(parts.size() + 1);
        List<WriteSet.Change> marks = new ArrayList<>(parts.size());
        parts.stream()
                .sorted(Comparator.comparingInt(part -> part.run().number()))
                .forEach(part -> {
                    all.add(new Changes(part.run(), inOrder(part.batch().writeSets())));
                    var row = new AppliedRow(part.batch().mark(), part.run());
                    marks.add(new WriteSet.Change.Put(AppliedRow.key(part.partition()), row.encode()));
                });
        all.add(new Changes(Run.PLAIN, marks));
        long bytes = Long.BYTES + Integer.BYTES;
        int count = 0;
        for (Changes changes : all) {
            int prefix = changes.run().prefix().length;
            for (WriteSet.Change change : changes.inOrder()) bytes += bytesOf(prefix, change);
            count += changes.inOrder().size();
        }
        if (bytes > ByteSink.BYTES_MAX) throw new IllegalStateException(bytes + " bytes in one batch of rows");
        var sink = new ByteSink((int) bytes);
        sink.putLong(0);
        sink.putInt(Integer.reverseBytes(count));
        for (Changes changes : all) {
            byte[] prefix = changes.run().prefix();
            for (WriteSet.Change change : changes.inOrder()) put(prefix, change, sink);
        }
        return sink.size() == sink.array().length ? sink.array() : sink.toByteArray();
    }

    private static List<WriteSet.Change> inOrder(List<WriteSet> writeSets) {
        List<WriteSet.Change> changes = new ArrayList<>(writeSets.size() + 1);
        List<WriteSet.Change.OfRow> run = new ArrayList<>(writeSets.size());
        for (WriteSet writeSet : writeSets) {
            for (WriteSet.Change change : writeSet.changes()) {
                switch (change) {
                    case WriteSet.Change.OfRow row -> run.add(row);
                    case WriteSet.Change.DeleteRange range -> {
                        // Keeps the order: the range delete covers earlier changes but not later ones.
                        addRun(run, changes);
                        run.clear();
                        changes.add(range);
                    }
                }
            }
        }
        addRun(run, changes);
        return changes;
    }

    /// Adds the last change of each row, sorted by key.
    private static void addRun(List<WriteSet.Change.OfRow> run, List<WriteSet.Change> changes) {
        byte[][] keys = new byte[run.size()][];
        for (int i = 0; i < keys.length; i++) keys[i] = run.get(i).key().bytes();
        for (int index : KeyOrder.lastOfEach(keys)) changes.add(run.get(index));
    }

    private static long bytesOf(int prefix, WriteSet.Change change) {
        return 1
                + switch (change) {
                    case WriteSet.Change.Put put -> sized(prefix, put.key()) + ByteSink.sizedBytes(put.value().length);
                    case WriteSet.Change.Delete delete -> sized(prefix, delete.key());
                    case WriteSet.Change.DeleteRange range -> sized(prefix, range.from()) + sized(prefix, range.to());
                };
    }

    private static long sized(int prefix, RowKey key) {
        return ByteSink.sizedBytes(prefix + key.bytes().length);
    }

    private static void putSized(byte[] prefix, RowKey key, ByteSink sink) {
        sink.putVarint(prefix.length + key.bytes().length);
        sink.putBytes(prefix);
        sink.putBytes(key.bytes());
    }

    private static void put(byte[] prefix, WriteSet.Change change, ByteSink sink) {
        switch (change) {
            case WriteSet.Change.Put put -> {
                sink.putByte(PUT);
                putSized(prefix, put.key(), sink);
                sink.putSized(put.value());
            }
            case WriteSet.Change.Delete delete -> {
                sink.putByte(DELETE);
                putSized(prefix, delete.key(), sink);
            }
            case WriteSet.Change.DeleteRange range -> {
                sink.putByte(DELETE_RANGE);
                putSized(prefix, range.from(), sink);
                putSized(prefix, range.to(), sink);
            }
        }
    }
}
