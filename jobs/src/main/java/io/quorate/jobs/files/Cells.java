package io.quorate.jobs.files;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.hex;
import static org.apache.spark.sql.functions.to_json;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.BinaryType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.MapType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/// Values as text, for CSV and for the terminal.
public final class Cells {
    private Cells() {}

    /// The rows with every value as text: nested values as JSON, bytes in hexadecimal. The columns lose their names.
    public static Dataset<Row> asText(Dataset<Row> rows) {
        StructField[] fields = rows.schema().fields();
        // The names of a result may repeat, or contain dots.
        String[] names =
                IntStream.range(0, fields.length).mapToObj(i -> "c" + i).toArray(String[]::new);
        return InputForms.asText(rows)
                .toDF(names)
                .select(IntStream.range(0, fields.length)
                        .mapToObj(i -> asText(col(names[i]), fields[i].dataType()))
                        .toArray(Column[]::new));
    }

    private static Column asText(Column column, DataType type) {
        if (type instanceof StructType || type instanceof ArrayType || type instanceof MapType) {
            Map<String, String> times = new HashMap<>(JsonExport.EXACT);
            times.remove("ignoreNullFields");
            return to_json(column, times);
        }
        return type instanceof BinaryType ? hex(column) : column.cast("string");
    }
}
