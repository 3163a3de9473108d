package io.quorate.jobs.files;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.udf;

import io.quorate.spark.value.Form;
import java.math.BigDecimal;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.StructField;

/// Gives the numbers of a result the [Form] that they had in the input: beside 10.25, a decimal of Spark prints
/// 9.5 as 9.50.
final class InputForms {
    private InputForms() {}

    /// The rows for an output of text. Each decimal that Spark would print in another form becomes a string.
    static Dataset<Row> asText(Dataset<Row> rows) {
        StructField[] fields = rows.schema().fields();
        if (Stream.of(fields).noneMatch(InputForms::hasOtherForm)) return rows;
        // The names of a result may repeat, or contain dots.
        String[] names =
                IntStream.range(0, fields.length).mapToObj(i -> "c" + i).toArray(String[]::new);
        return rows.toDF(names)
                .select(IntStream.range(0, fields.length)
                        .mapToObj(i -> hasOtherForm(fields[i]) ? text(fields[i], col(names[i])) : col(names[i]))
                        .toArray(Column[]::new))
                .toDF(rows.columns());
    }

    private static boolean hasOtherForm(StructField field) {
        return field.dataType() instanceof DecimalType type && places(field) >= 0 && places(field) < type.scale();
    }

    private static int places(StructField field) {
        return Form.of(field.metadata(), null).places();
    }

    private static Column text(StructField field, Column decimals) {
        int places = places(field);
        UDF1<BigDecimal, String> form = number -> number == null ? null : Form.text(number, places);
        return udf(form, DataTypes.StringType).apply(decimals);
    }
}
