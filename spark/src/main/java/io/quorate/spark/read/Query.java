package io.quorate.spark.read;

import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import java.io.Serializable;
import java.util.List;
import java.util.TreeSet;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// Everything that the tasks of a scan have to know.
///
/// @param schema all columns of the table
/// @param isInferred whether the schema comes from a sample
/// @param isCopied whether the rows are written elsewhere, and would lose a field that the sample lacks
/// @param kind null if each key is read by its own type
/// @param columns the columns that Spark needs
/// @param conditions the filters that the tasks apply, in place of Spark
/// @param limit the most rows that a task returns
/// @param countColumns number of times that the query asks for `count(*)`; if above 0, a task returns only that
record Query(
        Options options,
        StructType schema,
        boolean isInferred,
        boolean isCopied,
        @Nullable RowKind kind,
        StructType columns,
        List<Condition> conditions,
        long limit,
        int countColumns)
        implements Serializable {
    /// The spelling that the schema has for the name of a column.
    String column(String name) {
        return options.column(schema, name);
    }

    String keyColumn() {
        return column(options.keyColumn());
    }

    /// Whether a column takes a field in another case. Inferred columns have the names of the fields, and a schema with
    /// two spellings of a name tells them apart.
    boolean ignoresCase() {
        var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(List.of(schema.fieldNames()));
        return options.ignoresCase() && !isInferred && names.size() == schema.length();
    }
}
