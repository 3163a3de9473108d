package io.quorate.spark.read;

import io.quorate.client.QuorateException;
import io.quorate.client.Row;
import io.quorate.client.RowCounts;
import io.quorate.client.Split;
import io.quorate.client.SplitReader;
import io.quorate.spark.store.Lease;
import io.quorate.spark.store.RowKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.spark.TaskContext;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.connector.metric.CustomTaskMetric;
import org.apache.spark.sql.connector.read.PartitionReader;
import org.jspecify.annotations.Nullable;

/// The task that reads one piece, a page at a time.
final class PieceReader implements PartitionReader<InternalRow> {
    /// Rows whose deadlines are fetched together.
    private static final int DEADLINE_ROWS = 250;
    /// The deadline of a key that has expired or was deleted since its row was read.
    private static final long GONE = -2;

    private final Query query;
    private final Decoder decoder;
    private final Deque<Split> splits;
    /// Rows that were decoded with their deadlines, and are not returned yet.
    private final Deque<InternalRow> ready = new ArrayDeque<>();
    private final TaskContext task = TaskContext.get();
    private final Lease lease;
    private @Nullable SplitReader rows;
    private InternalRow current = InternalRow.empty();
    private long returnedCount;
    /// Bytes of the splits that are closed.
    private long byteCount;

    PieceReader(Query query, List<Split> splits) {
        this.query = query;
        decoder = new Decoder(query);
        this.splits = new ArrayDeque<>(splits);
        lease = Lease.of(query.options());
    }

    @Override
    public boolean next() {
        try {
            return read();
        } catch (QuorateException failed) {
            if (!String.valueOf(failed.getMessage()).contains("lacks the snapshot")) throw failed;
            throw new IllegalStateException(
                    "the snapshot of " + query.options().keys() + " is gone: a node keeps only 16, each"
                            + " until it has been idle for ten minutes. Run the query again from a new frame, such as"
                            + " select(\"*\") of this one, after unpersist() if it is cached; or read with the option"
                            + " snapshot=false",
                    failed);
        }
    }

    private boolean read() {
        boolean isCount = query.countColumns() > 0;
        if (returnedCount >= (isCount ? 1 : query.limit())) return false;
        returnedCount++;
        if (!isCount) return advance();
        long count = 0;
        for (Split split : List.copyOf(splits)) {
            long counted = countAtNode(split);
            if (counted < 0) break;
            count += counted;
            splits.remove();
        }
        while (advance()) count++;
        current = new GenericInternalRow(query.countColumns());
        for (int i = 0; i < query.countColumns(); i++) current.setLong(i, count);
        return true;
    }

    @Override
    public InternalRow get() {
        return current;
    }

    @Override
    public CustomTaskMetric[] currentMetricsValues() {
        return new CustomTaskMetric[] {new BytesRead.OfTask(byteCount + (rows == null ? 0 : rows.byteCount()))};
    }

    @Override
    public void close() {
        try (lease) {
            closeSplit();
        }
    }

    private boolean advance() {
        while (true) {
            // Spark looks for a kill only between the rows that it gets, and a filter may pass none.
            task.killTaskIfInterrupted();
            if (!ready.isEmpty()) {
                current = ready.remove();
                return true;
            }
            if (rows != null && rows.hasNext() && decoder.needsDeadlines()) {
                decodeWithDeadlines(rows);
                continue;
            }
            if (rows != null && rows.hasNext()) {
                InternalRow row = decoder.decode(rows.next(), -1);
                if (row == null) continue;
                current = row;
                return true;
            }
            closeSplit();
            if (splits.isEmpty()) return false;
            rows = lease.client().open(splits.remove(), decoder.request());
        }
    }

    private void decodeWithDeadlines(SplitReader from) {
        var some = new ArrayList<Row>();
        while (some.size() < DEADLINE_ROWS && from.hasNext()) some.add(from.next());
        long[] deadlines = from.deadlines(some);
        for (int i = 0; i < deadlines.length; i++) {
            InternalRow row = deadlines[i] == GONE ? null : decoder.decode(some.get(i), deadlines[i]);
            if (row != null) ready.add(row);
        }
    }

    /// The number of rows of a split; -1 if they have to be read, to filter them or to name a key that is no row.
    private long countAtNode(Split split) {
        if (!decoder.acceptsAllThatNodesSend() || query.kind() == RowKind.JSON || decoder.readsElements()) return -1;
        RowCounts counts = lease.client().count(split, decoder.request());
        long rowCount = (query.kind() == RowKind.STREAM ? 0 : counts.hashes())
                + (query.kind() == RowKind.HASH ? 0 : counts.entries());
        return rowCount == counts.total() ? rowCount : -1;
    }

    private void closeSplit() {
        if (rows == null) return;
        byteCount += rows.byteCount();
        rows.close();
        rows = null;
    }
}
