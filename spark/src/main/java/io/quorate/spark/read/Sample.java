package io.quorate.spark.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.Fields;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadOptions;
import io.quorate.client.Row;
import io.quorate.client.Split;
import io.quorate.client.SplitReader;
import io.quorate.spark.store.Keys;
import io.quorate.spark.store.Lease;
import io.quorate.spark.store.Names;
import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.value.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// The first rows of a read, and the schema that they suggest. Keys lie in the order of their hash slots, so the first
/// rows are a fair sample.
public final class Sample {
    /// A hash with more fields is used as a map, and Spark could not plan a query with a column for each.
    private static final int COLUMNS_MAX = 10_000;

    private final Options options;
    private final int prefixBytes;
    private final Shape key = new Shape();
    private final Map<String, Shape> fields = new LinkedHashMap<>();
    private @Nullable RowKind kind;
    private int rowCount;

    private Sample(Options options) {
        this.options = options;
        prefixBytes = options.keys().prefix().getBytes(UTF_8).length;
        kind = options.row();
    }

    /// @throws IllegalArgumentException if there are no rows, or a key holds none
    public static Sample take(Options options) {
        var sample = new Sample(options);
        ReadOptions read = ReadOptions.ALL;
        if (options.batch() != null) read = read.where(Names.BATCH, options.batch());
        try (Lease lease = Lease.of(options)) {
            QuorateClient client = lease.client();
            for (Split split : client.plan(Source.await(client, options), 1).splits()) {
                if (sample.isFull()) break;
                try (SplitReader rows = client.open(split, read)) {
                    while (!sample.isFull() && rows.hasNext()) sample.add(rows.next());
                }
            }
        }
        if (sample.rowCount == 0) {
            String batch = options.batch() == null ? "" : " in batch " + options.batch();
            throw new IllegalArgumentException(
                    options.keys() + ": no rows" + batch + " to infer a schema from; give a schema");
        }
        return sample;
    }

    /// The key column, the id and the time of a stream entry, then the fields in the order of their appearance.
    ///
    /// @throws IllegalArgumentException if no row has the field that `event-time` names
    public StructType schema() {
        var types = new LinkedHashMap<String, DataType>();
        boolean isText = options.keyColumn().equals(Names.KEY) && !key.type().equals(DataTypes.BinaryType);
        types.put(options.keyColumn(), isText ? DataTypes.StringType : key.type());
        if (kind == RowKind.STREAM) {
            types.put(Names.ID, DataTypes.StringType);
            types.put(Names.TIME, DataTypes.TimestampType);
        }
        fields.forEach(
                (name, shape) -> types.put(name, name.equals(Names.BATCH) ? DataTypes.StringType : shape.type()));
        String eventTime = options.eventTime();
        if (eventTime != null && !(kind == RowKind.STREAM && eventTime.equals(Names.ID))) {
            if (!types.containsKey(eventTime)) {
                throw new IllegalArgumentException("event-time: no row of the sample has a field '" + eventTime
                        + "' (columns: " + String.join(", ", types.keySet()) + ")");
            }
            types.put(eventTime, DataTypes.TimestampType);
        }
        var columns = new ArrayList<StructField>();
        types.forEach((name, type) -> columns.add(DataTypes.createStructField(name, type, true)));
        return DataTypes.createStructType(columns);
    }

    @Nullable
    RowKind kind() {
        return kind;
    }

    private boolean isFull() {
        return rowCount >= options.sampleRows();
    }

    private void add(Row row) {
        if (Keys.isStaging(row.key())) return;
        byte[] id = Arrays.copyOfRange(row.key(), prefixBytes, row.key().length);
        try {
            kind = Source.kindOf(row, kind);
            if (row instanceof Row.Hash hash) add(id, hash.fields());
            if (row instanceof Row.Entry entry) add(id, entry.fields());
            if (row instanceof Row.Text text) {
                Map<String, Json> members = Source.members(text);
                String batch = options.batch();
                if (batch != null && !new Json.Text(batch).equals(members.get(Names.BATCH))) return;
                members.forEach((name, value) -> {
                    if (name.equals(options.keyColumn())) KeyField.check(options.keyColumn(), id, value);
                    else shapeOf(name).add(value);
                });
            }
        } catch (Misfit misfit) {
            throw new IllegalArgumentException("key " + Misfit.quote(row.key()) + ": " + misfit.getMessage(), misfit);
        }
        key.add(id);
        rowCount++;
    }

    private void add(byte[] id, Fields row) {
        for (int i = 0; i < row.size(); i++) {
            String name = new String(row.names()[i], UTF_8);
            byte[] value = row.values()[i];
            if (value == null) continue;
            if (!name.equals(options.keyColumn())) shapeOf(name).add(value);
            else KeyField.check(name, id, value);
        }
    }

    private Shape shapeOf(String name) {
        if (kind == RowKind.STREAM && List.of(Names.ID, Names.TIME).contains(name)) {
            throw new Misfit("the id of the entry would hide it; give a schema").in(name);
        }
        if (fields.size() > COLUMNS_MAX) throw new Misfit("more than " + COLUMNS_MAX + " columns; give a schema");
        return fields.computeIfAbsent(name, absent -> new Shape());
    }
}
