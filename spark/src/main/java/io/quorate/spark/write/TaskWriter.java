package io.quorate.spark.write;

import io.quorate.client.QuorateClient;
import io.quorate.spark.store.Lease;
import io.quorate.spark.store.RowKind;
import io.quorate.spark.value.Misfit;
import java.util.Arrays;
import java.util.List;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.connector.write.DataWriter;
import org.apache.spark.sql.connector.write.DataWriterFactory;
import org.apache.spark.sql.connector.write.WriterCommitMessage;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// The task that writes or stages one partition of Spark. Its rows arrive in the order of their keys.
final class TaskWriter implements DataWriter<InternalRow> {
    /// The plan that the driver sends to the executors.
    ///
    /// @param fields the name of the field for each column
    /// @param inputs the tables whose values of JSON the job may pass on
    /// @param holds whether staged rows go to the driver, and not to the store
    record Factory(
            Target target,
            StructType schema,
            List<String> fields,
            List<Saving.Input> inputs,
            boolean stages,
            boolean holds)
            implements DataWriterFactory {
        @Override
        public DataWriter<InternalRow> createWriter(int partition, long task) {
            return new TaskWriter(this, partition);
        }

        /// The sink that writes the rows of an append.
        Sink appending(QuorateClient client) {
            return target.kind() == RowKind.JSON ? new JsonRows(client, this, null) : target.open(client, false);
        }

        Factory behind(Fence fence) {
            return new Factory(target.behind(fence), schema, fields, inputs, stages, holds);
        }
    }

    private record Appended() implements WriterCommitMessage {}

    private final Target target;
    private final Encoder encoder;
    private final Lease lease;
    private final @Nullable Staging staging;
    private final Sink sink;
    private final EntryIds entryIds;
    private byte[] lastKey = {};

    private TaskWriter(Factory plan, int partition) {
        target = plan.target();
        encoder = new Encoder(target.options(), target.kind(), plan.schema(), plan.fields());
        lease = Lease.of(target.options());
        staging = plan.stages() ? new Staging(lease.client(), target, partition, plan.holds()) : null;
        // The staged rows of an append are completed only when they are written.
        boolean completes = target.kind() == RowKind.JSON && target.overwrites();
        if (staging == null) sink = plan.appending(lease.client());
        else sink = completes ? new JsonRows(lease.client(), plan, staging) : staging;
        entryIds = new EntryIds(sink);
    }

    @Override
    public void write(InternalRow row) {
        Change change = encoder.encode(row);
        if (target.kind() == RowKind.STREAM) {
            entryIds.add(change, encoder.micros(change.key(), row), encoder.id(row));
            return;
        }
        // Of two rows with one key, chance would decide which one stays.
        if (Arrays.equals(change.key(), lastKey)) {
            throw new IllegalArgumentException("key " + Misfit.quote(lastKey)
                    + " has several rows; choose one by an order, as max_by does. For the"
                    + " events of a feed, see 'A mirror' in docs/guides/changes.md");
        }
        lastKey = change.key();
        sink.add(change);
    }

    @Override
    public WriterCommitMessage commit() {
        entryIds.flush();
        sink.finish();
        return staging == null ? new Appended() : staging.staged();
    }

    @Override
    public void abort() {
        if (staging != null) Staging.discard(lease.client(), target, staging.staged());
    }

    @Override
    public void close() {
        try (lease) {
            sink.close();
        }
    }
}
