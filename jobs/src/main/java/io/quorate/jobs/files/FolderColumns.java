package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.spark.value.Choices;
import io.quorate.spark.value.Texts;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.catalyst.catalog.ExternalCatalogUtils;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// The columns that folders such as `day=2026-12-20` add to the files in them, as in Hive and Spark.
///
/// @param baseDepth the depth of the folder below which the names count
/// @param types the columns, from the outermost folder on
record FolderColumns(int baseDepth, Map<String, ColumnType> types) implements Serializable {
    static FolderColumns of(Path base, List<InputFile> files, FileOptions options) {
        Map<String, ColumnType> types = new LinkedHashMap<>();
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, Texts> values = new LinkedHashMap<>();
        for (InputFile file : files) {
            pairs(file, base.depth()).forEach((key, value) -> {
                String name = spellings.computeIfAbsent(key, first -> first);
                if (!name.equals(key)) throw file.refusal("its folder " + key + "= is spelled " + name + "= elsewhere");
                types.merge(name, options.isText(name) ? ColumnType.of(Kind.TEXT) : typeOf(value), ColumnType::widen);
                values.computeIfAbsent(name, first -> new Texts()).add(value, false);
            });
        }
        Choices choices = options.choices();
        values.forEach((name, texts) -> types.computeIfPresent(
                name,
                (same, type) -> type.as(
                        type.isNumber()
                                ? texts.orDates(DataTypes.createStructField(name, type.inSpark(), true), choices)
                                : texts.column(name, choices, false))));
        return new FolderColumns(base.depth(), types);
    }

    /// These columns without those that the files have themselves.
    FolderColumns without(StructType schema, Consumer<String> notes) {
        Map<String, ColumnType> rest = new LinkedHashMap<>();
        types.forEach((name, type) -> {
            if (Arrays.stream(schema.fieldNames()).noneMatch(name::equalsIgnoreCase)) rest.put(name, type);
            else notes.accept("column " + name + " comes from the files, not from the names of their folders");
        });
        return new FolderColumns(baseDepth, rest);
    }

    StructType appendTo(StructType schema) {
        StructType wider = schema;
        for (var column : types.entrySet())
            wider = wider.add(
                    column.getKey(),
                    column.getValue().inSpark(),
                    true,
                    column.getValue().marks());
        return wider;
    }

    /// The schema that Spark has inferred, with text in place of numbers that would change a folder's name.
    StructType corrected(StructType inferred) {
        List<StructField> fields = new ArrayList<>();
        for (StructField field : inferred.fields()) {
            ColumnType type = types.get(field.name());
            boolean isText = field.dataType() instanceof NumericType && type != null && type.kind() == Kind.TEXT;
            fields.add(isText ? DataTypes.createStructField(field.name(), DataTypes.StringType, true) : field);
        }
        return DataTypes.createStructType(fields);
    }

    /// The values for the rows of a file; null for a folder that its path lacks.
    List<?> values(InputFile file) {
        Map<String, String> pairs = pairs(file, baseDepth);
        List<@Nullable Object> values = new ArrayList<>();
        types.forEach((name, type) -> values.add(type.convert(pairs.getOrDefault(name, ""), DecimalMark.POINT)));
        return values;
    }

    /// True if each folder between the base and a file names a column.
    boolean hasNoOtherFolder(InputFile file) {
        return pairs(file, baseDepth).size() == file.path().depth() - 1 - baseDepth;
    }

    static Row append(Row row, Collection<?> values) {
        if (values.isEmpty()) return row;
        return RowFactory.create(Stream.concat(IntStream.range(0, row.size()).mapToObj(row::get), values.stream())
                .toArray());
    }

    /// The keys and values in a file's path. NULL is an empty value.
    private static Map<String, String> pairs(InputFile file, int baseDepth) {
        List<String> folders = new ArrayList<>();
        for (Path at = file.path().getParent(); at != null && at.depth() > baseDepth; at = at.getParent()) {
            folders.add(0, at.getName());
        }
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String folder : folders) {
            int equals = folder.indexOf('=');
            if (equals <= 0) continue;
            String key = ExternalCatalogUtils.unescapePathName(folder.substring(0, equals));
            String value = ExternalCatalogUtils.unescapePathName(folder.substring(equals + 1));
            if (pairs.put(key, value.equals(ExternalCatalogUtils.DEFAULT_PARTITION_NAME()) ? "" : value) != null) {
                throw file.refusal("two of its folders are named " + key + "=");
            }
        }
        return pairs;
    }

    /// A type of numbers only if it writes the value as the folder does: not for `01` or `1.10`.
    private static ColumnType typeOf(String value) {
        if (value.isEmpty()) return ColumnType.of(Kind.EMPTY);
        if (value.matches("0|-?[1-9]\\d{0,17}") || value.matches("-?(0|[1-9]\\d{0,8})\\.(0|\\d{0,8}[1-9])")) {
            return ColumnType.of(Kind.EXACT, Objects.requireNonNull(DecimalMark.POINT.parse(value)));
        }
        return ColumnType.of(Kind.TEXT);
    }
}
