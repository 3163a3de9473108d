package io.quorate.spark;

import io.quorate.spark.read.Sample;
import io.quorate.spark.store.Names;
import io.quorate.spark.store.Options;
import java.util.Map;
import org.apache.spark.sql.connector.catalog.Table;
import org.apache.spark.sql.connector.catalog.TableProvider;
import org.apache.spark.sql.connector.expressions.Transform;
import org.apache.spark.sql.sources.DataSourceRegister;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
        StructType schema = sample.schema();
        for (StructField column : schema.fields()) warnOfGuess(column);
        return schema;
    }

    private static void warnOfGuess(StructField column) {
        Logger log = LoggerFactory.getLogger(QuorateSource.class);
        if (column.metadata().contains(Names.ODD_VALUE)) {
            String value = column.metadata().getString(Names.ODD_VALUE);
            log.warn("column '{}' has numbers, but is text because of the value {}", column.name(), value);
        }
        if (column.metadata().contains(Names.CHANGES_FORMS) && column.dataType() instanceof DecimalType type) {
            log.warn(
                    "column '{}' has numbers in several forms, and is read as {}: text-columns keeps the text",
                    column.name(),
                    type.simpleString());
        }
    }

    @Override
    public Table getTable(StructType schema, Transform[] partitioning, Map<String, String> properties) {
        if (partitioning.length > 0) {
            throw new IllegalArgumentException("partitionBy is not supported: the keys decide where rows lie");
        }
        return new QuorateTable(schema, sample, properties);
    }
}
