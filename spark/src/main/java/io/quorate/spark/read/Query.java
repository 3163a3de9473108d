package io.quorate.spark.read;

import io.quorate.spark.store.Options;
import io.quorate.spark.store.RowKind;
import java.io.Serializable;
import java.util.List;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// Everything that the tasks of a scan have to know.
///
/// @param schema all columns of the table
/// @param isInferred whether the schema comes from a sample
/// @param kind null if each key is read by its own type
/// @param columns the columns that Spark needs
/// @param conditions the filters that the tasks apply, in place of Spark
/// @param limit the most rows that a task returns
/// @param countColumns number of times that the query asks for `count(*)`; if above 0, a task returns only that
record Query(
        Options options,
        StructType schema,
        boolean isInferred,
        @Nullable RowKind kind,
        StructType columns,
        List<Condition> conditions,
        long limit,
        int countColumns)
        implements Serializable {}
