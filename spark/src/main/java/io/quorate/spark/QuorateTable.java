package io.quorate.spark;

import io.quorate.spark.read.Pushdown;
import io.quorate.spark.read.Sample;
import io.quorate.spark.store.Options;
import io.quorate.spark.value.Values;
import io.quorate.spark.write.Saving;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.spark.sql.connector.catalog.Column;
import org.apache.spark.sql.connector.catalog.SupportsRead;
import org.apache.spark.sql.connector.catalog.SupportsWrite;
import org.apache.spark.sql.connector.catalog.TableCapability;
import org.apache.spark.sql.connector.read.ScanBuilder;
import org.apache.spark.sql.connector.write.LogicalWriteInfo;
import org.apache.spark.sql.connector.write.WriteBuilder;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;
import org.jspecify.annotations.Nullable;

/// The keys of a table or a pattern, as a table of Spark.
final class QuorateTable implements SupportsRead, SupportsWrite {
    private final StructType schema;
    private final @Nullable Sample sample;
    private final CaseInsensitiveStringMap properties;
    private final String name;

    /// @param sample null if the schema is given
    QuorateTable(StructType schema, @Nullable Sample sample, Map<String, String> properties) {
        Values.checkTypes(schema);
        this.schema = schema.asNullable(); // any row may lack any field
        this.sample = sample;
        this.properties = new CaseInsensitiveStringMap(properties);
        name = Options.of(this.properties).keys().toString();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Column[] columns() {
        return Arrays.stream(schema.fields())
                .map(field -> Column.create(field.name(), field.dataType()))
                .toArray(Column[]::new);
    }

    @Override
    public Set<TableCapability> capabilities() {
        return EnumSet.of(TableCapability.BATCH_READ, TableCapability.BATCH_WRITE, TableCapability.TRUNCATE);
    }

    @Override
    public ScanBuilder newScanBuilder(CaseInsensitiveStringMap options) {
        Map<String, String> given = with(options);
        return new Pushdown(sample == null ? Options.ofRead(given, schema) : Options.ofRead(given), schema, sample);
    }

    @Override
    public WriteBuilder newWriteBuilder(LogicalWriteInfo write) {
        return new Saving(Options.ofWrite(with(write.options())), write.schema(), false);
    }

    private Map<String, String> with(CaseInsensitiveStringMap options) {
        var all = new HashMap<>(properties);
        all.putAll(options);
        return all;
    }
}
