package io.quorate.spark.read;

import io.quorate.spark.store.Options;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.spark.sql.connector.expressions.aggregate.Aggregation;
import org.apache.spark.sql.connector.expressions.aggregate.CountStar;
import org.apache.spark.sql.connector.read.Scan;
import org.apache.spark.sql.connector.read.SupportsPushDownAggregates;
import org.apache.spark.sql.connector.read.SupportsPushDownFilters;
import org.apache.spark.sql.connector.read.SupportsPushDownLimit;
import org.apache.spark.sql.connector.read.SupportsPushDownRequiredColumns;
import org.apache.spark.sql.sources.Filter;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// Takes over the parts of a query that a scan can do: simple filters, chosen columns, a limit and counts.
public final class Pushdown
        implements SupportsPushDownFilters,
                SupportsPushDownRequiredColumns,
                SupportsPushDownLimit,
                SupportsPushDownAggregates {
    private final Options options;
    private final StructType schema;
    private final @Nullable Sample sample;
    private final boolean isCopied;
    private final Consumer<StructField> check;
    private final List<Filter> pushed = new ArrayList<>();
    private final List<Condition> conditions = new ArrayList<>();
    private StructType columns;
    private long limit = Long.MAX_VALUE;
    private int countColumns;

    /// @param sample null if the schema is given
    /// @param isCopied whether a row with a field that the sample lacks fails the query, whichever columns it needs
    /// @param check gets each column that the query needs, and may refuse it
    public Pushdown(
            Options options,
            StructType schema,
            @Nullable Sample sample,
            boolean isCopied,
            Consumer<StructField> check) {
        this.check = check;
        this.isCopied = isCopied;
        this.options = options;
        this.schema = schema;
        this.sample = sample;
        columns = schema;
    }

    @Override
    public Filter[] pushFilters(Filter[] filters) {
        var left = new ArrayList<Filter>();
        for (Filter filter : filters) {
            Optional<Condition> condition = Condition.of(filter, schema);
            condition.ifPresent(conditions::add);
            (condition.isPresent() ? pushed : left).add(filter);
        }
        return left.toArray(Filter[]::new);
    }

    @Override
    public Filter[] pushedFilters() {
        return pushed.toArray(Filter[]::new);
    }

    @Override
    public void pruneColumns(StructType required) {
        // Whole columns: a struct without some members would not notice those that the sample lacks.
        columns = new StructType();
        for (String name : required.fieldNames()) columns = columns.add(schema.apply(name));
    }

    @Override
    public boolean pushLimit(int limit) {
        this.limit = limit;
        return true;
    }

    @Override
    public boolean pushAggregation(Aggregation aggregation) {
        boolean isCount = aggregation.groupByExpressions().length == 0
                && aggregation.aggregateExpressions().length > 0
                && Arrays.stream(aggregation.aggregateExpressions()).allMatch(CountStar.class::isInstance);
        if (isCount) countColumns = aggregation.aggregateExpressions().length;
        return isCount;
    }

    @Override
    public Scan build() {
        boolean isCount = countColumns > 0;
        if (!isCount) Arrays.stream(columns.fields()).forEach(check);
        for (Condition condition : conditions) {
            StructField column = schema.apply(condition.column());
            check.accept(column);
            if (sample != null) condition.check(column.metadata());
        }
        return new Scanning(new Query(
                options,
                schema,
                sample != null,
                isCopied,
                sample == null ? options.row() : sample.kind(),
                isCount ? new StructType() : columns,
                List.copyOf(conditions),
                isCount ? Long.MAX_VALUE : limit,
                countColumns));
    }
}
