package io.quorate.jobs.files;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.udf;

import io.quorate.jobs.run.Refusal;
import io.quorate.spark.store.Names;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.catalyst.plans.logical.Union;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.StructField;

/// Gives the numbers of a result the forms that they had in the input: beside 1.10, a decimal of Spark prints 1.9 as
/// 1.90. The forms come from the metadata of an inferred column, which Spark keeps while a query passes the column on.
public final class InputForms {
    private InputForms() {}

    /// The rows for an output of text. Each decimal whose forms are known becomes a string.
    ///
    /// @throws Refusal if a column may have versions, and its forms are not known
    public static Dataset<Row> asText(Dataset<Row> rows) {
        // A union has the metadata of its first input alone.
        boolean hasUnion = rows.queryExecution().analyzed().exists(Union.class::isInstance);
        return mapped(rows, (field, column) -> {
            if (!hasUnion && hasForms(field))
                return text(column, field.metadata().getStringArray(Names.PADDED));
            refuseVersions(field);
            return column;
        });
    }

    /// Refuses a column that may have versions, for an output that would make numbers of them.
    public static void refuseVersions(StructField field) {
        if (field.metadata().contains(Names.VERSIONS))
            throw new Refusal(field.metadata().getString(Names.VERSIONS));
    }

    /// The rows of Parquet files without the marks that Spark has stored there. The marks of one file do not hold for
    /// the others.
    static Dataset<Row> unmarked(Dataset<Row> rows) {
        return mapped(rows, (field, column) -> column.as(field.name(), Metadata.empty()));
    }

    private static boolean hasForms(StructField field) {
        return field.dataType() instanceof DecimalType && field.metadata().contains(Names.PADDED);
    }

    private static Column text(Column decimals, String[] padded) {
        Map<String, String> forms = new HashMap<>();
        for (String form : padded) forms.put(brief(new BigDecimal(form)), form);
        UDF1<BigDecimal, String> form =
                number -> number == null ? null : forms.getOrDefault(brief(number), brief(number));
        return udf(form, DataTypes.StringType).apply(decimals);
    }

    private static String brief(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    /// The rows with a change to each marked column.
    private static Dataset<Row> mapped(Dataset<Row> rows, BiFunction<StructField, Column, Column> change) {
        StructField[] fields = rows.schema().fields();
        if (Stream.of(fields).noneMatch(InputForms::isMarked)) return rows;
        // The names of a result may repeat, or contain dots.
        String[] names =
                IntStream.range(0, fields.length).mapToObj(i -> "c" + i).toArray(String[]::new);
        return rows.toDF(names)
                .select(IntStream.range(0, fields.length)
                        .mapToObj(i -> isMarked(fields[i]) ? change.apply(fields[i], col(names[i])) : col(names[i]))
                        .toArray(Column[]::new))
                .toDF(rows.columns());
    }

    private static boolean isMarked(StructField field) {
        return Stream.of(Names.PADDED, Names.VERSIONS, Names.GAPS, DataFiles.QUOTED_NUMBERS)
                .anyMatch(field.metadata()::contains);
    }
}
