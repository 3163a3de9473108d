package io.quorate.spark.feed;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.apache.spark.sql.connector.catalog.Column;
import org.apache.spark.sql.connector.catalog.SupportsRead;
import org.apache.spark.sql.connector.catalog.TableCapability;
import org.apache.spark.sql.connector.read.Scan;
import org.apache.spark.sql.connector.read.ScanBuilder;
import org.apache.spark.sql.connector.read.streaming.MicroBatchStream;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;

/// The change feed of a table, as a table of Spark that can only be streamed.
public final class FeedTable implements SupportsRead, ScanBuilder, Scan {
    /// The columns of every feed.
    public static final StructType SCHEMA = EventRows.SCHEMA;

    private final FeedOptions options;

    /// @throws IllegalArgumentException if an option is unknown, malformed or missing
    public FeedTable(Map<String, String> properties) {
        options = FeedOptions.of(new CaseInsensitiveStringMap(properties));
    }

    @Override
    public String name() {
        return "changes of " + options.store().keys();
    }

    @Override
    public String description() {
        return name();
    }

    @Override
    public Column[] columns() {
        return Arrays.stream(SCHEMA.fields())
                .map(field -> Column.create(field.name(), field.dataType(), field.nullable()))
                .toArray(Column[]::new);
    }

    @Override
    public Set<TableCapability> capabilities() {
        return EnumSet.of(TableCapability.MICRO_BATCH_READ);
    }

    @Override
    public ScanBuilder newScanBuilder(CaseInsensitiveStringMap same) {
        return this;
    }

    @Override
    public Scan build() {
        return this;
    }

    @Override
    public StructType readSchema() {
        return SCHEMA;
    }

    @Override
    public MicroBatchStream toMicroBatchStream(String checkpoint) {
        return new FeedStream(options, checkpoint);
    }
}
