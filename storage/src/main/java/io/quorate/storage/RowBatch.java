package io.quorate.storage;

import io.quorate.core.store.ChangedRow;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

    /// Is shown the changes of a batch before they are written.
    interface Witness {
        /// The last change to a single row.
        void changes(Run run, ChangedRow row);

        /// A range delete, with keys as the database has them.
        default void deletes(byte[] from, byte[] to) {}
    }

    /// A range delete, if there is one, and the changes to rows up to the next one. The delete covers earlier changes
    /// but not later ones.
    private static final class Step {
        private final Run run;
        private final byte[] prefix;
        private final WriteSet.Change.@Nullable DeleteRange range;
        private final List<ChangedRow> rows = new ArrayList<>();
        /// Indexes of the last change of each row, sorted by key.
        private int[] order = {};

        Step(Run run, WriteSet.Change.@Nullable DeleteRange range) {
            this.run = run;
            prefix = run.prefix();
            this.range = range;
        }

        int count() {
            return order.length + (range == null ? 0 : 1);
        }

        long bytes() {
            long bytes = count();
            if (range != null)
                bytes += sized(range.from().bytes().length) + sized(range.to().bytes().length);
            for (int index : order) {
                ChangedRow row = rows.get(index);
                bytes += sized(row.keyLength()) + (row.isDeleted() ? 0 : ByteSink.sizedBytes(row.valueLength()));
            }
            return bytes;
        }

        private long sized(int keyLength) {
            return ByteSink.sizedBytes(prefix.length + keyLength);
        }

        void put(ByteSink sink, Witness witness) {
            if (range != null) {
                witness.deletes(run.keyOf(range.from()), run.keyOf(range.to()));
                sink.putByte(DELETE_RANGE);
                putKey(range.from().bytes(), 0, range.from().bytes().length, sink);
                putKey(range.to().bytes(), 0, range.to().bytes().length, sink);
            }
            for (int index : order) {
                ChangedRow row = rows.get(index);
                witness.changes(run, row);
                sink.putByte(row.isDeleted() ? DELETE : PUT);
                putKey(row.keyBytes(), row.keyFrom(), row.keyLength(), sink);
                if (row.isDeleted()) continue;
                sink.putVarint(row.valueLength());
                sink.putBytes(row.valueBytes(), row.valueFrom(), row.valueLength());
            }
        }

        private void putKey(byte[] array, int from, int length, ByteSink sink) {
            sink.putVarint(prefix.length + length);
            sink.putBytes(prefix);
            sink.putBytes(array, from, length);
        }
    }

    private RowBatch() {}

    /// Encodes the write sets of several partitions, followed by their new marks.
    ///
    /// The size is computed first: RocksDB needs an array of exactly that size, and growing or copying one would
    /// put a second large value on the heap.
    static byte[] encode(List<Part> parts, Witness witness) {
        List<Step> steps = stepsOf(parts);
        long bytes = Long.BYTES + Integer.BYTES;
        int count = 0;
        for (Step step : steps) {
            step.order = KeyOrder.lastOfEach(step.rows);
            bytes += step.bytes();
            count += step.count();
        }
        if (bytes > ByteSink.BYTES_MAX) throw new IllegalStateException(bytes + " bytes in one batch of rows");
        var sink = new ByteSink((int) bytes);
        sink.putLong(0);
        sink.putInt(Integer.reverseBytes(count));
        for (Step step : steps) step.put(sink, witness);
        return sink.size() == sink.array().length ? sink.array() : sink.toByteArray();
    }

    private static List<Step> stepsOf(List<Part> parts) {
        List<Part> byRun = new ArrayList<>(parts);
        byRun.sort(Comparator.comparingInt(part -> part.run().number()));
        List<Step> steps = new ArrayList<>(parts.size() + 1);
        var marks = new Step(Run.PLAIN, null);
        for (Part part : byRun) {
            steps.add(new Step(part.run(), null));
            part.batch()
                    .writeSets()
                    .forEachChange(
                            row -> steps.getLast().rows.add(row), range -> steps.add(new Step(part.run(), range)));
            byte[] mark = new AppliedRow(part.batch().mark(), part.run()).encode();
            marks.rows.add(ChangedRow.of(new WriteSet.Change.Put(AppliedRow.key(part.partition()), mark)));
        }
        steps.add(marks);
        return steps;
    }
}
