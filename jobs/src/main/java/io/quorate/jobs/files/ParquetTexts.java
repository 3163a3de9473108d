package io.quorate.jobs.files;

import io.quorate.jobs.run.Run;
import io.quorate.spark.value.Choices;
import io.quorate.spark.value.Texts;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.MetadataBuilder;
import org.apache.spark.sql.types.StringType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;

/// Finds the strings of Parquet files that look like numbers or dates. They stay strings, as the files declare, and
/// get the doubt of any such text.
final class ParquetTexts {
    /// Rows that show what a column holds. A pass over all rows would take as long as the query.
    private static final int SAMPLE_ROWS = 1_000;

    private ParquetTexts() {}

    /// The schema of the rows with its doubts, and without the marks that an export has stored in it. The marks of one
    /// file do not hold for the others.
    static StructType schema(Dataset<Row> rows, Choices choices, Run run) {
        Column[] texts = Stream.of(rows.schema().fields())
                .filter(ParquetTexts::hasText)
                .map(ParquetTexts::sampled)
                .toArray(Column[]::new);
        List<Row> sample = texts.length == 0
                ? List.of()
                : rows.select(texts).na().drop("all").limit(SAMPLE_ROWS).collectAsList();
        run.forgetReads();
        return marked(rows.schema(), sample, "", choices);
    }

    /// A column for the sample. Long strings are cut, so that documents do not fill the driver's memory.
    private static Column sampled(StructField field) {
        Column column = functions.col("`" + field.name().replace("`", "``") + "`");
        return field.dataType() instanceof StringType
                ? column.substr(1, Texts.CHARS_MAX + 1).as(field.name())
                : column;
    }

    private static StructType marked(StructType type, List<?> rows, String prefix, Choices choices) {
        var marked = new StructType();
        for (StructField field : type.fields()) {
            List<?> values = rows.stream()
                    .filter(row -> hasText(field))
                    .map(row -> ((Row) row).<Object>getAs(field.name()))
                    .flatMap(ParquetTexts::elements)
                    .toList();
            String path = prefix + field.name();
            DataType its = marked(field.dataType(), values, path, choices);
            var marks = new MetadataBuilder().withMetadata(marks(its, values, path, choices));
            if (!field.metadata().json().contains("\"quorate.")) marks.withMetadata(field.metadata());
            marked = marked.add(field.name(), its, true, marks.build());
        }
        return marked;
    }

    private static DataType marked(DataType type, List<?> values, String path, Choices choices) {
        if (type instanceof ArrayType array)
            return DataTypes.createArrayType(marked(array.elementType(), values, path, choices));
        return type instanceof StructType struct ? marked(struct, values, path + ".", choices) : type;
    }

    private static Metadata marks(DataType type, List<?> values, String path, Choices choices) {
        var texts = new Texts();
        for (Object value : values) if (value instanceof String text) texts.add(text.strip(), false);
        return type instanceof StringType
                ? texts.text(path, choices, false).metadata()
                : texts.marksOfArray(path, choices);
    }

    /// The elements of an array, or else the value itself; without nulls.
    private static Stream<?> elements(@Nullable Object value) {
        return value instanceof Seq<?> array
                ? CollectionConverters.asJava(array).stream().flatMap(ParquetTexts::elements)
                : Stream.ofNullable(value);
    }

    private static boolean hasText(StructField field) {
        return field.dataType().existsRecursively(type -> type instanceof StringType);
    }
}
