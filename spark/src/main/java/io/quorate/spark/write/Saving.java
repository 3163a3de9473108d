package io.quorate.spark.write;

import io.quorate.spark.store.Lease;
import io.quorate.spark.store.Options;
import io.quorate.spark.write.Staging.Staged;
import java.util.Arrays;
import java.util.List;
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
import org.apache.spark.sql.types.StructType;

/// One `save()`, on the driver. Spark brings the rows of a key to one task, and sorts them: so duplicates show, and the
/// entries of a stream are in order.
public final class Saving implements SupportsTruncate, RequiresDistributionAndOrdering {
    private final Options options;
    private final StructType schema;
    private final boolean overwrites;
    private final SortOrder[] order;

    /// @throws IllegalArgumentException if the schema lacks a column that the options name
    public Saving(Options options, StructType schema, boolean overwrites) {
        this.options = options;
        this.schema = schema;
        this.overwrites = overwrites;
        order = new Encoder(options, schema)
                .order().stream()
                        .map(name -> Expressions.column("`" + name.replace("`", "``") + "`"))
                        .map(column -> Expressions.sort(column, SortDirection.ASCENDING))
                        .toArray(SortOrder[]::new);
    }

    @Override
    public WriteBuilder truncate() {
        return new Saving(options, schema, true);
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
        try (Lease lease = Lease.of(options)) {
            // An overwrite creates its table once it knows how many rows there are.
            if (!overwrites) Target.create(lease.client(), options, false);
            return new Job(new TaskWriter.Factory(Target.of(lease.client(), options), schema, overwrites));
        }
    }

    private record Job(TaskWriter.Factory plan) implements BatchWrite {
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
            if (!plan.overwrites()) return;
            try (Lease lease = Lease.of(plan.target().options())) {
                new Replacement(lease.client(), plan.target(), staged(messages)).run();
            }
        }

        @Override
        public void abort(WriterCommitMessage[] messages) {
            Options options = plan.target().options();
            try (Lease lease = Lease.of(options)) {
                for (Staged task : staged(messages)) Staging.discard(lease.client(), options, task);
            }
        }

        private static List<Staged> staged(WriterCommitMessage[] messages) {
            return Arrays.stream(messages)
                    .filter(Staged.class::isInstance)
                    .map(Staged.class::cast)
                    .toList();
        }
    }
}
