package io.quorate.jobs.files;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.regexp_replace;
import static org.apache.spark.sql.functions.struct;
import static org.apache.spark.sql.functions.to_json;

import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.StructField;

/// A result as JSON lines. Decimals keep their [InputForms].
final class JsonExport {
    /// Options for Spark, which by default leaves out nulls, and cuts times to milliseconds.
    static final Map<String, String> EXACT = Map.of(
            "ignoreNullFields", "false",
            "timestampFormat", "yyyy-MM-dd'T'HH:mm:ss.SSSSSSXXX",
            "timestampNTZFormat", "yyyy-MM-dd'T'HH:mm:ss.SSSSSS");

    private JsonExport() {}

    static Dataset<String> lines(Dataset<Row> rows) {
        Dataset<Row> texts = InputForms.asText(rows);
        StructField[] fields = rows.schema().fields();
        IntPredicate isNumeral =
                i -> !fields[i].dataType().equals(texts.schema().fields()[i].dataType());
        if (IntStream.range(0, fields.length).noneMatch(isNumeral)) {
            return rows.select(to_json(struct(col("*")), EXACT)).as(Encoders.STRING());
        }
        // Spark cannot write a text as a number, so the line is joined from its members.
        String[] names =
                IntStream.range(0, fields.length).mapToObj(i -> "c" + i).toArray(String[]::new);
        Column[] members = IntStream.range(0, fields.length)
                .mapToObj(i -> member(fields[i].name(), col(names[i]), isNumeral.test(i)))
                .toArray(Column[]::new);
        return texts.toDF(names)
                .select(concat(lit("{"), concat_ws(",", members), lit("}")))
                .as(Encoders.STRING());
    }

    /// A member of an object, as `"name":value`.
    ///
    /// @param isNumeral whether the value is the text of a number, and loses its quotes
    private static Column member(String name, Column value, boolean isNumeral) {
        Column member = regexp_replace(to_json(struct(value.as(name)), EXACT), "(?s)\\A\\{(.*)}\\z", "$1");
        return isNumeral ? regexp_replace(member, "\"([-.0-9]+)\"\\z", "$1") : member;
    }
}
