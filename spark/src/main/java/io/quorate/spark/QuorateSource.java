package io.quorate.spark;

import io.quorate.spark.feed.FeedTable;
import io.quorate.spark.read.Sample;
import io.quorate.spark.store.Options;
import io.quorate.spark.value.Doubt;
import io.quorate.spark.value.Uses;
import java.util.Arrays;
import java.util.Map;
import org.apache.spark.sql.SQLContext;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.connector.catalog.Table;
import org.apache.spark.sql.connector.catalog.TableProvider;
import org.apache.spark.sql.connector.expressions.Transform;
import org.apache.spark.sql.execution.streaming.Source;
import org.apache.spark.sql.sources.DataSourceRegister;
import org.apache.spark.sql.sources.StreamSourceProvider;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/// The data source `quorate`. Spark makes an instance for each `load()` and `save()`.
public final class QuorateSource implements TableProvider, StreamSourceProvider, DataSourceRegister {
    /// The options of the `readStream` that this thread is loading. A `TableProvider` is not told whether its table
    /// is for a stream, but Spark asks another instance for the [#sourceSchema] just before.
    private static final ThreadLocal<@Nullable Map<String, String>> STREAMED = new ThreadLocal<>();

    /// The sample that the schema comes from; null if the schema is given.
    private @Nullable Sample sample;

    @Override
    public String shortName() {
        return "quorate";
    }

    @Override
    public boolean supportsExternalMetadata() {
        return true;
    }

    @Override
    public Tuple2<String, StructType> sourceSchema(
            SQLContext context,
            Option<StructType> schema,
            String name,
            scala.collection.immutable.Map<String, String> options) {
        if (schema.isDefined())
            throw new IllegalArgumentException(
                    "readStream takes no schema: its rows are events, with the fields of a hash in the column 'fields'");
        STREAMED.set(new CaseInsensitiveStringMap(CollectionConverters.asJava(options)));
        return new Tuple2<>(shortName(), FeedTable.SCHEMA);
    }

    @Override
    public Source createSource(
            SQLContext context,
            String checkpoint,
            Option<StructType> schema,
            String name,
            scala.collection.immutable.Map<String, String> options) {
        throw new UnsupportedOperationException(
                "the source quorate needs version 2 of Spark's API: take it out of spark.sql.streaming.disabledV2MicroBatchReaders");
    }

    private static boolean isStreamed(Map<String, String> options) {
        return new CaseInsensitiveStringMap(options).equals(STREAMED.get());
    }

    @Override
    public StructType inferSchema(CaseInsensitiveStringMap options) {
        if (isStreamed(options)) return FeedTable.SCHEMA;
        sample = Sample.take(Options.ofRead(options));
        StructType schema = sample.schema();
        for (StructField column : schema.fields()) warnOfGuess(column);
        if (Arrays.stream(schema.fields()).anyMatch(Uses::isLimited)) UseCheck.addTo(SparkSession.active());
        return schema;
    }

    private static void warnOfGuess(StructField column) {
        Logger log = LoggerFactory.getLogger(QuorateSource.class);
        Doubt.in(column).forEach(doubt -> log.warn("{}", doubt.refusal()));
    }

    @Override
    public Table getTable(StructType schema, Transform[] partitioning, Map<String, String> properties) {
        if (partitioning.length > 0) {
            throw new IllegalArgumentException("partitionBy is not supported: the keys decide where rows lie");
        }
        boolean isFeed = isStreamed(properties);
        STREAMED.remove();
        return isFeed ? new FeedTable(properties) : new QuorateTable(schema, sample, properties);
    }
}
