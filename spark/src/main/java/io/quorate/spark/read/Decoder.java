package io.quorate.spark.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.Fields;
import io.quorate.client.ReadOptions;
import io.quorate.client.Row;
import io.quorate.spark.store.Keys;
import io.quorate.spark.store.Names;
import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.value.Times;
import io.quorate.spark.value.Values;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.unsafe.types.UTF8String;
import org.jspecify.annotations.Nullable;

/// Turns rows of the store into rows of Spark, and leaves out those that the query does not select.
final class Decoder {
    private final Query query;
    private final Options options;
    private final int prefixBytes;

    /// The names that are needed: first the columns of the result, then those that only select rows.
    private final List<String> names = new ArrayList<>();
    private final Map<String, Integer> indexes = new HashMap<>();
    private final DataType[] types;
    private final int[] conditionIndexes;
    /// Indexes into `names`; -1 for a name that is not needed.
    private final int keyIndex;

    private final int batchIndex;
    private final int eventTimeIndex;
    private final int idIndex;
    private final int timeIndex;
    /// Whether the query stands for whole rows, so that a field without a column would vanish.
    private final boolean wantsAllFields;

    /// The unconverted values of the present row: `byte[]` or [Json].
    private final @Nullable Object[] raw;
    /// The field names of the last row, and their indexes. Most rows have the same.
    private byte[][] lastNames = {};

    private int[] lastIndexes = {};

    Decoder(Query query) {
        this.query = query;
        options = query.options();
        prefixBytes = options.keys().prefix().getBytes(UTF_8).length;
        for (String name : query.columns().fieldNames()) need(name);
        List<String> fields =
                Stream.of(query.schema().fieldNames()).filter(this::isField).toList();
        wantsAllFields = query.isInferred() && !names.isEmpty() && names.containsAll(fields);
        conditionIndexes = query.conditions().stream()
                .mapToInt(each -> need(each.column()))
                .toArray();
        batchIndex = options.batch() == null ? -1 : need(Names.BATCH);
        String eventTime = options.eventTime();
        eventTimeIndex = eventTime == null || options.completeUpTo() == null ? -1 : need(eventTime);
        keyIndex = indexes.getOrDefault(options.keyColumn(), -1);
        idIndex = indexes.getOrDefault(Names.ID, -1);
        timeIndex = indexes.getOrDefault(Names.TIME, -1);
        types = names.stream().map(this::typeOf).toArray(DataType[]::new);
        raw = new Object[names.size()];
    }

    /// The fields that nodes send, and the filters that they apply.
    ReadOptions request() {
        ReadOptions request = ReadOptions.ALL;
        if (!wantsAllFields) request = request.withFields(fieldsToRead());
        for (Condition condition : query.conditions()) {
            if (isForNodes(condition))
                request = request.where(
                        condition.column(), condition.values().get(0).toString());
        }
        if (options.batch() != null) request = request.where(Names.BATCH, options.batch());
        // A short first page answers a limit, unless a filter makes it search.
        boolean isFiltered = !query.conditions().isEmpty() || options.batch() != null || options.completeUpTo() != null;
        boolean isShort = query.limit() < request.pageKeys()
                && !isFiltered
                && options.keys().table() != null;
        return isShort ? request.withPageKeys((int) Math.max(query.limit(), request.pageKeys() / 20)) : request;
    }

    /// The needed fields. Beside others also one that is named like the key column, which must not hide it.
    private List<String> fieldsToRead() {
        List<String> fields =
                new ArrayList<>(names.stream().filter(this::isField).toList());
        if (keyIndex >= 0 && !fields.isEmpty()) fields.add(options.keyColumn());
        return fields;
    }

    /// Whether each hash and entry that a node sends for [#request] is a row of the result.
    boolean acceptsAllThatNodesSend() {
        if (options.completeUpTo() != null || options.keys().mayHaveStaging()) return false;
        List<Condition> sent =
                query.conditions().stream().filter(this::isForNodes).toList();
        List<String> columns = sent.stream().map(Condition::column).toList();
        // Spark adds NOT_NULL to each comparison.
        return columns.stream().distinct().count() == columns.size()
                && !(options.batch() != null && columns.contains(Names.BATCH))
                && query.conditions().stream()
                        .allMatch(each -> sent.contains(each)
                                || each.test() == Condition.Test.NOT_NULL && columns.contains(each.column()));
    }

    /// @return null if the query does not select the row
    /// @throws IllegalArgumentException with the key, if the row does not fit
    @Nullable
    InternalRow decode(Row row) {
        if (Keys.isStaging(row.key())) return null;
        try {
            Source.kindOf(row, query.kind());
            String unknown = load(row);
            if (!isInBatch() || !isBeforeEnd(row) || !meetsConditions()) return null;
            if (unknown != null && wantsAllFields) throw new Misfit("no row of the sample has it").in(unknown);
            var result = new GenericInternalRow(query.columns().length());
            for (int i = 0; i < result.numFields(); i++) result.update(i, value(i, types[i]));
            return result;
        } catch (Misfit misfit) {
            String entry = row instanceof Row.Entry it ? ", entry " + it.id() : "";
            String advice = query.isInferred() ? " (the schema was inferred: give one, or raise sample-rows)" : "";
            throw new IllegalArgumentException(
                    "key " + Misfit.quote(row.key()) + entry + ": " + misfit.getMessage() + advice, misfit);
        }
    }

    /// Fills `raw`, and returns the name of a field that is not needed, if there is one.
    private @Nullable String load(Row row) {
        Arrays.fill(raw, null);
        byte[] id = keyIndex < 0 ? null : Arrays.copyOfRange(row.key(), prefixBytes, row.key().length);
        String unknown = null;
        if (row instanceof Row.Hash hash) unknown = load(hash.fields(), id);
        if (row instanceof Row.Text text) {
            for (var member : Source.members(text).entrySet()) {
                if (member.getValue().equals(Json.Literal.NULL)) continue;
                if (id != null && member.getKey().equals(options.keyColumn()))
                    KeyField.check(member.getKey(), id, member.getValue());
                Integer index = indexes.get(member.getKey());
                if (index != null) raw[index] = member.getValue();
                else if (!member.getKey().equals(options.keyColumn())) unknown = member.getKey();
            }
        }
        if (row instanceof Row.Entry entry) {
            unknown = load(entry.fields(), id);
            if (idIndex >= 0) raw[idIndex] = entry.id().getBytes(UTF_8);
            if (timeIndex >= 0) raw[timeIndex] = timeOf(entry).toString().getBytes(UTF_8);
        }
        if (keyIndex >= 0) raw[keyIndex] = id;
        return unknown;
    }

    /// @param id the key without its prefix; null if the query does not need it
    private @Nullable String load(Fields fields, byte @Nullable [] id) {
        if (!Arrays.deepEquals(fields.names(), lastNames)) {
            lastNames = fields.names();
            lastIndexes = new int[lastNames.length];
            for (int i = 0; i < lastNames.length; i++) {
                String name = new String(lastNames[i], UTF_8);
                lastIndexes[i] = name.equals(options.keyColumn()) ? -2 : indexes.getOrDefault(name, -1);
            }
        }
        String unknown = null;
        for (int i = 0; i < lastIndexes.length; i++) {
            byte[] value = fields.values()[i];
            if (lastIndexes[i] >= 0) raw[lastIndexes[i]] = value;
            else if (lastIndexes[i] == -1) unknown = new String(lastNames[i], UTF_8);
            else if (id != null && value != null) KeyField.check(options.keyColumn(), id, value);
        }
        return unknown;
    }

    private boolean isInBatch() {
        return batchIndex < 0
                || value(batchIndex, DataTypes.StringType) instanceof UTF8String batch
                        && batch.toString().equals(options.batch());
    }

    /// Whether the event of a row happened before `complete-up-to`. True if events have no times.
    private boolean isBeforeEnd(Row row) {
        Instant end = options.completeUpTo();
        if (end == null) return true;
        if (row instanceof Row.Entry entry && (eventTimeIndex < 0 || eventTimeIndex == idIndex)) {
            return timeOf(entry).isBefore(end);
        }
        if (eventTimeIndex < 0) return true;
        if (value(eventTimeIndex, DataTypes.TimestampType) instanceof Long micros) return micros < Times.micros(end);
        throw new Misfit("the event time is missing").in(names.get(eventTimeIndex));
    }

    private boolean meetsConditions() {
        for (int i = 0; i < conditionIndexes.length; i++) {
            int index = conditionIndexes[i];
            if (!query.conditions().get(i).holdsFor(value(index, types[index]))) return false;
        }
        return true;
    }

    private @Nullable Object value(int index, DataType type) {
        Object value = raw[index];
        if (value == null) return null;
        // Keys are read exactly, so that the lookup of 7 need not find the key 007.
        boolean exact = query.isInferred() || index == keyIndex;
        try {
            return value instanceof Json json
                    ? Values.fromJson(json, type, exact)
                    : Values.fromField((byte[]) value, type, exact);
        } catch (Misfit misfit) {
            throw misfit.in(names.get(index));
        }
    }

    private static Instant timeOf(Row.Entry entry) {
        long millis = Long.parseUnsignedLong(entry.id().substring(0, entry.id().indexOf('-')));
        if (millis < 0) throw new Misfit("the id is too large for a time");
        return Instant.ofEpochMilli(millis);
    }

    /// Whether nodes can apply a condition. They compare bytes, and only strings have a single form in bytes.
    private boolean isForNodes(Condition condition) {
        return condition.test() == Condition.Test.IN
                && condition.values().size() == 1
                && condition.values().get(0) instanceof UTF8String text
                && text.isValid()
                && isField(condition.column())
                && (query.kind() == RowKind.HASH
                        || !List.of(Names.ID, Names.TIME).contains(condition.column()));
    }

    private boolean isField(String name) {
        boolean isOfId = query.kind() == RowKind.STREAM && (name.equals(Names.ID) || name.equals(Names.TIME));
        return !isOfId && !name.equals(options.keyColumn());
    }

    private DataType typeOf(String name) {
        return query.schema().getFieldIndex(name).isDefined()
                ? query.schema().apply(name).dataType()
                : DataTypes.StringType;
    }

    private int need(String name) {
        if (indexes.putIfAbsent(name, names.size()) == null) names.add(name);
        return names.indexOf(name);
    }
}
