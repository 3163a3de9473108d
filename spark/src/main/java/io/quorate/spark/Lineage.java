package io.quorate.spark;

import io.quorate.spark.read.Snapshots;
import io.quorate.spark.store.Keys;
import io.quorate.spark.value.Doubt;
import io.quorate.spark.value.Doubt.Use;
import io.quorate.spark.value.Form;
import io.quorate.spark.value.Uses;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.spark.Dependency;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.plans.logical.Aggregate;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.plans.logical.OverwriteByExpression;
import org.apache.spark.sql.catalyst.plans.logical.V2WriteCommand;
import org.apache.spark.sql.execution.ExternalRDD;
import org.apache.spark.sql.execution.LogicalRDD;
import org.apache.spark.sql.execution.QueryExecution;
import org.apache.spark.sql.execution.command.DataWritingCommand;
import org.apache.spark.sql.execution.datasources.v2.DataSourceRDD;
import org.apache.spark.sql.execution.datasources.v2.DataSourceV2Relation;
import org.apache.spark.sql.types.StructField;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/// The inputs of the write that this thread of the driver runs. The interface of a data source shows a scan nothing of
/// its write, and a write nothing of its scans, so this class looks into Spark's analyzed plan.
final class Lineage {
    /// Null if the thread runs no write.
    private final @Nullable LogicalPlan write;

    /// Null if the thread runs no query, as in `cache()` and `explain()`.
    private final @Nullable LogicalPlan query;

    private Lineage(@Nullable LogicalPlan query) {
        this.query = query;
        write = query instanceof V2WriteCommand || query instanceof DataWritingCommand ? query : null;
    }

    static Lineage ofRunningJob() {
        return new Lineage(Snapshots.running().map(QueryExecution::analyzed).orElse(null));
    }

    /// The check of each inferred column that the query needs from a table. It refuses a use that depends on a
    /// [Doubt], and a write that would respell the dates in the table.
    Consumer<StructField> checkOf(QuorateTable table) {
        LogicalPlan plan = query != null && parts(query).anyMatch(part -> isOf(part, table)) ? query : null;
        boolean writesBack = write instanceof V2WriteCommand command
                && tableOf(command.table(), table.keys()).findAny().isPresent();
        return column -> {
            Optional<String> rewrite = writesBack ? Form.rewrite(column) : Optional.empty();
            if (rewrite.isPresent()) throw new IllegalArgumentException(rewrite.get());
            Doubt.in(column).forEach(doubt -> doubt.check(Use.COPY));
            if (plan != null && Uses.isLimited(column)) Uses.check(plan);
        };
    }

    @Nullable
    LogicalPlan query() {
        return query;
    }

    /// Whether rows of a table reach the output, other than through an aggregate or a subquery.
    boolean copies(QuorateTable table) {
        return write != null && copies(write, table);
    }

    boolean overwrites(Keys keys) {
        return write instanceof OverwriteByExpression overwrite
                && tableOf(overwrite.table(), keys).findAny().isPresent();
    }

    /// The tables among the inputs.
    Stream<QuorateTable> tables() {
        return write == null
                ? Stream.empty()
                : parts(write)
                        .map(part -> part instanceof DataSourceV2Relation relation ? relation.table() : part)
                        .filter(QuorateTable.class::isInstance)
                        .map(QuorateTable.class::cast);
    }

    /// The tables among the inputs that may have some of the keys.
    Stream<QuorateTable> tablesWith(Keys keys) {
        return tables().filter(table -> table.keys().mayBeginWith(keys.start()));
    }

    /// False only if the write certainly reads none of the keys. An RDD does not show which keys it reads.
    boolean mayRead(Keys keys) {
        if (tablesWith(keys).findAny().isPresent()) return true;
        return Scanned.mayHave(keys) && (write == null || parts(write).anyMatch(Lineage::isRddOfDataSource));
    }

    private static boolean isOf(LogicalPlan part, QuorateTable table) {
        return part instanceof DataSourceV2Relation relation && relation.table().equals(table);
    }

    private static boolean copies(LogicalPlan plan, QuorateTable table) {
        if (plan instanceof DataSourceV2Relation relation)
            return relation.table().equals(table);
        return !(plan instanceof Aggregate)
                && CollectionConverters.asJava(plan.children()).stream().anyMatch(child -> copies(child, table));
    }

    private static Stream<QuorateTable> tableOf(Object part, Keys keys) {
        return part instanceof DataSourceV2Relation relation
                        && relation.table() instanceof QuorateTable table
                        && table.keys().mayBeginWith(keys.start())
                ? Stream.of(table)
                : Stream.empty();
    }

    static Stream<LogicalPlan> parts(LogicalPlan plan) {
        Stream<LogicalPlan> below = Stream.concat(
                CollectionConverters.asJava(plan.children()).stream(),
                CollectionConverters.asJava(plan.subqueries()).stream());
        return Stream.concat(Stream.of(plan), below.flatMap(Lineage::parts));
    }

    private static boolean isRddOfDataSource(LogicalPlan part) {
        var waiting = new ArrayDeque<RDD<?>>();
        if (part instanceof LogicalRDD rows) waiting.add(rows.rdd());
        if (part instanceof ExternalRDD<?> objects) waiting.add(objects.rdd());
        var seen = new HashSet<Integer>();
        while (!waiting.isEmpty()) {
            RDD<?> rdd = waiting.remove();
            if (rdd instanceof DataSourceRDD) return true;
            if (!seen.add(rdd.id())) continue;
            List<Dependency<?>> parents = CollectionConverters.asJava(rdd.dependencies());
            for (Dependency<?> parent : parents) waiting.add(parent.rdd());
        }
        return false;
    }
}
