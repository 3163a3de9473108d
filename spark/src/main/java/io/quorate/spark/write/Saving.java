package io.quorate.spark.write;

import io.quorate.client.QuorateClient;
import io.quorate.client.ReadPlan;
import io.quorate.spark.store.Lease;
import io.quorate.spark.store.Options;
import io.quorate.spark.store.Stops;
import io.quorate.spark.write.Staging.Staged;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.spark.sql.connector.distributions.Distribution;
import org.apache.spark.sql.connector.distributions.Distributions;
import org.apache.spark.sql.connector.expressions.Expression;
import org.apache.spark.sql.connector.expressions.Expressions;
import org.apache.spark.sql.connector.expressions.SortDirection;
import org.apache.spark.sql.connector.expressions.SortOrder;
import org.apache.spark.sql.connector.write.BatchWrite;
import org.apache.spark.sql.connector.write.DataWriterFactory;
import org.apache.spark.sql.connector.write.PhysicalWriteInfo;
import org.apache.spark.sql.connector.write.RequiresDistributionAndOrdering;
import org.apache.spark.sql.connector.write.SupportsTruncate;
import org.apache.spark.sql.connector.write.Write;
import org.apache.spark.sql.connector.write.WriteBuilder;
import org.apache.spark.sql.connector.write.WriterCommitMessage;
import org.apache.spark.sql.connector.write.streaming.StreamingWrite;
import org.apache.spark.sql.internal.connector.SupportsStreamingUpdateAsAppend;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// One `save()`, or one batch of a `writeStream`, on the driver. Spark brings the rows of a key to one task, and sorts
/// them: so duplicates show, and the entries of a stream are in order.
public final class Saving
        implements SupportsTruncate, SupportsStreamingUpdateAsAppend, RequiresDistributionAndOrdering {
    /// The reads of the application, as far as a write depends on them.
    public interface Reads {
        /// Whether the job may compute its rows from the keys that it writes.
        boolean mayReadTarget();

        /// Whether the job reads these keys with a given schema, whose names may differ in case from their fields.
        boolean readsTargetWithSchema();

        /// The tables that the job reads, those with the keys that it writes first.
        List<Input> inputs();

        /// Plans a scan of the keys that the job writes, at the moment at which it reads them.
        ReadPlan planAsRead(QuorateClient client, Options options);

        /// Called when the keys may have changed.
        void onWritten();
    }

    /// A table that a job reads.
    ///
    /// @param prefix the part of its keys that the key column leaves out
    public record Input(String prefix, StructType schema) implements Serializable {}

    private final Reads reads;
    private final Map<String, String> given;
    private final Options options;
    private final StructType schema;
    private final boolean overwrites;
    private final SortOrder[] order;

    /// @throws IllegalArgumentException if the schema lacks a column that the options name
    public Saving(Map<String, String> given, Options options, StructType schema, Reads reads, boolean overwrites) {
        this.given = given;
        this.reads = reads;
        this.options = options;
        this.schema = schema;
        this.overwrites = overwrites;
        order = new Encoder(options, schema, List.of(schema.fieldNames()))
                .order().stream()
                        .map(name -> Expressions.column("`" + name.replace("`", "``") + "`"))
                        .map(column -> Expressions.sort(column, SortDirection.ASCENDING))
                        .toArray(SortOrder[]::new);
    }

    @Override
    public WriteBuilder truncate() {
        return new Saving(given, options, schema, reads, true);
    }

    @Override
    public Write build() {
        return this;
    }

    @Override
    public Distribution requiredDistribution() {
        return Distributions.clustered(new Expression[] {order[0].expression()});
    }

    @Override
    public int requiredNumPartitions() {
        return options.keys().isPrefix() ? 0 : 1; // any number, or one task for the one stream
    }

    @Override
    public SortOrder[] requiredOrdering() {
        return order.clone();
    }

    @Override
    public BatchWrite toBatch() {
        Options.checkIsForBatch(given);
        Job job = Stops.orderly(() -> job(reads.readsTargetWithSchema(), reads::mayReadTarget));
        return Batches.fences(job.plan().target()) ? fenced(job) : job;
    }

    @Override
    public StreamingWrite toStreaming() {
        return fenced(Stops.orderly(() -> job(false, () -> false)));
    }

    private Batches fenced(Job job) {
        return new Batches(job.plan(), plan -> new Job(plan, overwrites, reads, job.expiring()));
    }

    private Job job(boolean isReadBySchema, BooleanSupplier mayReadTarget) {
        try (Lease lease = Lease.of(options)) {
            // An overwrite creates its table once it knows how many rows there are.
            if (!overwrites) Target.create(lease.client(), options, false);
            List<String> fields = options.ignoresCase() && (!overwrites || isReadBySchema)
                    ? FieldNames.of(lease.client(), options, List.of(schema.fieldNames()), isReadBySchema)
                    : List.of(schema.fieldNames());
            // Spark reads the input again after the loss of an executor, and must not find rows of this job there.
            boolean stages = overwrites || mayReadTarget.getAsBoolean();
            Target target = Target.of(lease.client(), options, overwrites);
            boolean holds = stages && !overwrites && !Staging.isAllowed(lease.client(), target);
            boolean readsTarget = mayReadTarget.getAsBoolean();
            var plan = new TaskWriter.Factory(target, schema, fields, inputs(readsTarget), stages, holds);
            KeyFiles expiring = overwrites && readsTarget && !options.removesTtls()
                    ? Replacement.listExpiring(lease.client(), plan, reads.planAsRead(lease.client(), options))
                    : null;
            return new Job(plan, overwrites, reads, expiring);
        }
    }

    /// An RDD or a checkpoint does not show how it has read the target, so the written types stand for the read ones.
    private List<Input> inputs(boolean readsTarget) {
        var inputs = new ArrayList<>(reads.inputs());
        String prefix = options.keys().prefix();
        if (readsTarget && inputs.stream().noneMatch(input -> input.prefix().equals(prefix))) {
            inputs.add(new Input(prefix, schema));
        }
        return inputs;
    }

    /// @param expiring see [Replacement#run]
    private record Job(
            TaskWriter.Factory plan,
            boolean overwrites,
            Reads reads,
            @Nullable KeyFiles expiring) implements BatchWrite {
        @Override
        public DataWriterFactory createBatchWriterFactory(PhysicalWriteInfo tasks) {
            return plan;
        }

        /// Two attempts of a task may both finish: they write the same rows, or stage them apart.
        @Override
        public boolean useCommitCoordinator() {
            return false;
        }

        @Override
        public void commit(WriterCommitMessage[] messages) {
            try (expiring;
                    Lease lease = Lease.of(plan.target().options())) {
                if (overwrites) new Replacement(lease.client(), plan, staged(messages)).run(expiring);
                else if (plan.stages()) append(lease.client(), staged(messages));
            } finally {
                reads.onWritten();
            }
        }

        @Override
        public void abort(WriterCommitMessage[] messages) {
            if (!plan.stages()) reads.onWritten();
            try (expiring;
                    Lease lease = Lease.of(plan.target().options())) {
                for (Staged task : staged(messages)) Staging.discard(lease.client(), plan.target(), task);
            }
        }

        private void append(QuorateClient client, List<Staged> tasks) {
            try (Sink sink = plan.appending(client)) {
                for (Staged task : tasks) Staging.read(client, plan.target(), task, sink::add);
                sink.finish();
            }
            if (!plan.holds()) Staging.clear(client, plan.target());
        }

        private static List<Staged> staged(WriterCommitMessage[] messages) {
            return Arrays.stream(messages)
                    .filter(Staged.class::isInstance)
                    .map(Staged.class::cast)
                    .toList();
        }
    }
}
