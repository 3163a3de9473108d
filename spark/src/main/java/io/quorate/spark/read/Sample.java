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
import io.quorate.spark.value.Choices;
import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.value.Shape;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.spark.SparkContext;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DatetimeType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.MetadataBuilder;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// The rows that a schema is inferred from: all, or the first `sample-rows`. Keys lie in the order of their hash slots,
/// so the first rows are a fair sample.
public final class Sample implements Serializable {
    /// A hash with more fields is used as a map, and Spark could not plan a query with a column for each.
    private static final int COLUMNS_MAX = 10_000;
    /// Rows among which a key that holds no row is refused. A later one is left to the scan, which may not need it.
    private static final int CHECKED_ROWS = 1_000;
    /// Rows that the driver reads itself, in less time than a job takes to start.
    private static final int DRIVER_ROWS = 20_000;

    /// The task that samples the whole of a split, behind the rows that the driver has checked.
    ///
    /// The task takes an index and returns bytes, because Spark may send both with Kryo, which cannot copy records.
    private record OfSplit(Options options, @Nullable RowKind kind, List<Split> splits)
            implements Function<Integer, byte[]> {
        @Override
        public byte[] call(Integer index) throws IOException {
            var sample = new Sample(options, kind, CHECKED_ROWS);
            try (Lease lease = Lease.of(options)) {
                sample.read(lease.client(), splits.get(index), Long.MAX_VALUE);
            }
            var bytes = new ByteArrayOutputStream();
            try (var out = new ObjectOutputStream(bytes)) {
                out.writeObject(sample);
            }
            return bytes.toByteArray();
        }
    }

    private final Options options;
    private final int prefixBytes;
    private final Shape key = new Shape();
    private final LinkedHashMap<String, Shape> fields = new LinkedHashMap<>();
    private @Nullable RowKind kind;
    private long rowCount;
    private boolean isPartial;

    private Sample(Options options, @Nullable RowKind kind, long rowCount) {
        this.options = options;
        prefixBytes = options.keys().prefix().getBytes(UTF_8).length;
        this.kind = kind;
        this.rowCount = rowCount;
    }

    /// Reads the first rows on the driver, and the others with a job.
    ///
    /// @throws IllegalArgumentException if one of the first keys holds no row
    public static Sample take(Options options) {
        var sample = new Sample(options, options.row(), 0);
        Integer wanted = options.sampleRows();
        SparkContext spark = SparkSession.active().sparkContext();
        List<Split> splits;
        int done = 0;
        try (Lease lease = Lease.of(options)) {
            QuorateClient client = lease.client();
            splits = client.plan(Source.await(client, options), spark.defaultParallelism())
                    .splits();
            while (done < splits.size()
                    && sample.read(client, splits.get(done), wanted == null ? DRIVER_ROWS : wanted)) {
                done++;
            }
        }
        if (done == splits.size()) return sample;
        if (wanted != null) {
            sample.isPartial = true;
            return sample;
        }
        List<Split> rest = List.copyOf(splits.subList(done, splits.size()));
        JavaSparkContext.fromSparkContext(spark)
                .parallelize(IntStream.range(0, rest.size()).boxed().toList(), rest.size())
                .map(new OfSplit(options, sample.kind, rest))
                .collect()
                .forEach(bytes -> sample.add(ofTask(bytes)));
        return sample;
    }

    /// The key column, the id and the time of a stream entry, then the fields in the order of their appearance.
    ///
    /// @throws IllegalArgumentException if there are rows, and none has the field that `event-time` names
    public StructType schema() {
        var columns = new LinkedHashMap<String, StructField>();
        Choices choices = options.choices();
        String keyName = options.keyColumn();
        if (keyName.equals(Names.KEY))
            put(columns, keyName, key.isBinary() ? DataTypes.BinaryType : DataTypes.StringType);
        else columns.put(keyName, key.keyColumn(keyName, choices));
        if (kind == RowKind.STREAM) {
            put(columns, Names.ID, DataTypes.StringType);
            put(columns, Names.TIME, DataTypes.TimestampType);
        }
        fields.forEach((name, shape) -> columns.put(name, shape.column(name, choices)));
        if (kind == RowKind.ZSET) put(columns, Names.SCORE, DataTypes.DoubleType);
        if (kind == RowKind.JSON) fields.forEach((name, shape) -> markJson(columns, name, shape));
        if (fields.containsKey(Names.BATCH)) put(columns, Names.BATCH, DataTypes.StringType);
        StructType found = structOf(columns);
        for (String given : choices.texts()) {
            boolean isMember = fields.keySet().stream()
                    .anyMatch(name -> given.regionMatches(true, 0, name + ".", 0, name.length() + 1));
            if (!isMember) put(columns, options.column(found, given), DataTypes.StringType);
        }
        String eventTime = options.eventTime();
        if (eventTime != null && !eventTime.equals(Names.ID) && rowCount == 0) {
            put(columns, eventTime, DataTypes.TimestampType);
        } else if (eventTime != null && rowCount > 0 && !(kind == RowKind.STREAM && eventTime.equals(Names.ID))) {
            if (found.getFieldIndex(options.column(found, eventTime)).isEmpty()) {
                throw new IllegalArgumentException("event-time: no row of the sample has a field '" + eventTime
                        + "' (columns: " + String.join(", ", columns.keySet()) + ")");
            }
            // An inferred column of dates knows the order of its days and months.
            StructField inferred = found.apply(options.column(found, eventTime));
            Metadata marks = inferred.dataType() instanceof DatetimeType ? inferred.metadata() : Metadata.empty();
            columns.put(inferred.name(), new StructField(inferred.name(), DataTypes.TimestampType, true, marks));
        }
        String ttlColumn = options.ttlColumn();
        if (ttlColumn != null) {
            if (columns.containsKey(options.column(found, ttlColumn))) {
                throw new IllegalArgumentException(
                        "ttl-column: there is a column '" + ttlColumn + "' already; choose another name");
            }
            put(columns, ttlColumn, DataTypes.TimestampType);
        }
        return structOf(columns);
    }

    /// Whether the table had rows or fields that the schema does not know of.
    public boolean isPartial() {
        return isPartial;
    }

    @Nullable
    RowKind kind() {
        return kind;
    }

    /// Notes in a column what its type does not show, for a write of JSON.
    private static void markJson(Map<String, StructField> columns, String name, Shape shape) {
        StructField column = columns.get(name);
        var nulls = new ArrayList<String>();
        shape.nullPaths("", nulls::add);
        boolean isMixed = column != null && shape.isMixed(column.dataType());
        if (column == null || !isMixed && nulls.isEmpty()) return;
        var marks = new MetadataBuilder().withMetadata(column.metadata()).putString(Names.SOURCE, name);
        if (isMixed) marks.putBoolean(Names.MIXED, true);
        if (!nulls.isEmpty()) marks.putStringArray(Names.NULLS, nulls.toArray(String[]::new));
        columns.put(name, DataTypes.createStructField(name, column.dataType(), true, marks.build()));
    }

    private static void put(Map<String, StructField> columns, String name, DataType type) {
        columns.put(name, DataTypes.createStructField(name, type, true));
    }

    private static StructType structOf(Map<String, StructField> columns) {
        return new StructType(columns.values().toArray(StructField[]::new));
    }

    /// @return false if the split has more rows than the sample takes
    private boolean read(QuorateClient client, Split split, long rowCountMax) {
        String batch = options.batch();
        TaskContext task = TaskContext.get();
        ReadOptions request = batch == null ? ReadOptions.ALL : ReadOptions.ALL.where(Names.BATCH, batch);
        if (batch == null && (kind == null || kind.isElement())) request = request.withElements();
        try (SplitReader rows = client.open(split, request)) {
            while (rows.hasNext()) {
                if (rowCount >= rowCountMax) return false;
                if (task != null) task.killTaskIfInterrupted();
                add(rows.next());
            }
        }
        return true;
    }

    private static Sample ofTask(byte[] bytes) {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return (Sample) in.readObject();
        } catch (IOException | ClassNotFoundException unreadable) {
            throw new IllegalStateException("cannot read the sample of a task", unreadable);
        }
    }

    private void add(Sample other) {
        key.add(other.key);
        other.fields.forEach((name, shape) -> shapeOf(name).add(shape));
        isPartial |= other.isPartial;
    }

    private void add(Row row) {
        if (Keys.isStaging(row.key())) return;
        byte[] id = Arrays.copyOfRange(row.key(), prefixBytes, row.key().length);
        try {
            kind = Source.kindOf(row, kind);
            if (row instanceof Row.Hash hash) add(id, hash.fields());
            if (row instanceof Row.Entry entry) add(id, entry.fields());
            Fields element = Source.elementOf(row);
            if (element != null) add(id, element);
            if (row instanceof Row.Text text) {
                Map<String, Json> members = Source.members(text);
                String batch = options.batch();
                if (batch != null && !new Json.Text(batch).equals(members.get(Names.BATCH))) return;
                members.forEach((name, value) -> {
                    if (!name.equals(options.keyColumn())) shapeOf(name).add(value);
                    else if (isChecking()) KeyField.check(name, id, value);
                });
            }
        } catch (Misfit misfit) {
            if (!isChecking()) return;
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
            else if (isChecking()) KeyField.check(name, id, value);
        }
    }

    private boolean isChecking() {
        return rowCount < CHECKED_ROWS;
    }

    /// The shape of a field; one that belongs to no column if the field cannot have a column.
    private Shape shapeOf(String name) {
        Shape shape = fields.get(name);
        if (shape != null) return shape;
        shape = new Shape();
        boolean isHidden =
                kind == RowKind.STREAM && List.of(Names.ID, Names.TIME).contains(name);
        if (!isHidden && fields.size() <= COLUMNS_MAX) {
            fields.put(name, shape);
        } else if (!isChecking()) {
            isPartial = true;
        } else if (isHidden) {
            throw new Misfit("the id of the entry would hide it; give a schema").in(name);
        } else {
            throw new Misfit("more than " + COLUMNS_MAX + " columns; give a schema");
        }
        return shape;
    }
}
