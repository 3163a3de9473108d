package io.quorate.spark;

import io.quorate.spark.read.Sample;
import io.quorate.spark.store.Options;
import java.util.Map;
import org.apache.spark.sql.connector.catalog.Table;
import org.apache.spark.sql.connector.catalog.TableProvider;
import org.apache.spark.sql.connector.expressions.Transform;
import org.apache.spark.sql.sources.DataSourceRegister;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;
import org.jspecify.annotations.Nullable;

/// The data source `quorate`. Spark makes an instance for each `load()` and `save()`.
public final class QuorateSource implements TableProvider, DataSourceRegister {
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
    public StructType inferSchema(CaseInsensitiveStringMap options) {
        sample = Sample.take(Options.ofRead(options));
        return sample.schema();
    }

    @Override
    public Table getTable(StructType schema, Transform[] partitioning, Map<String, String> properties) {
        if (partitioning.length > 0) {
            throw new IllegalArgumentException("partitionBy is not supported: the keys decide where rows lie");
        }
        return new QuorateTable(schema, sample, properties);
    }
}
