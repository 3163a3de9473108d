package io.quorate.spark.read;

import io.quorate.spark.value.DateText;
import io.quorate.spark.value.Doubt;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.spark.sql.catalyst.CatalystTypeConverters;
import org.apache.spark.sql.sources.EqualTo;
import org.apache.spark.sql.sources.Filter;
import org.apache.spark.sql.sources.GreaterThan;
import org.apache.spark.sql.sources.GreaterThanOrEqual;
import org.apache.spark.sql.sources.In;
import org.apache.spark.sql.sources.IsNotNull;
import org.apache.spark.sql.sources.IsNull;
import org.apache.spark.sql.sources.LessThan;
import org.apache.spark.sql.sources.LessThanOrEqual;
import org.apache.spark.sql.sources.StringStartsWith;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Decimal;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.unsafe.types.UTF8String;
import org.jspecify.annotations.Nullable;

/// A simple filter on one column, with the same result as in Spark.
///
/// @param values in Spark's internal form, none of them null
record Condition(String column, Test test, List<Object> values) implements Serializable {
    /// Spark tests longer lists faster, with a set.
    private static final int VALUES_MAX = 1000;

    private static final List<DataType> TYPES = List.of(
            DataTypes.StringType,
            DataTypes.BooleanType,
            DataTypes.ByteType,
            DataTypes.ShortType,
            DataTypes.IntegerType,
            DataTypes.LongType,
            DataTypes.FloatType,
            DataTypes.DoubleType,
            DataTypes.DateType,
            DataTypes.TimestampType);

    enum Test {
        NULL,
        NOT_NULL,
        IN,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        STARTS_WITH
    }

    /// Empty if the filter is left to Spark.
    static Optional<Condition> of(Filter filter, StructType schema) {
        String[][] names = filter.v2references();
        if (names.length != 1
                || names[0].length != 1
                || schema.getFieldIndex(names[0][0]).isEmpty()) {
            return Optional.empty();
        }
        String column = names[0][0];
        if (filter instanceof IsNull) return of(column, Test.NULL);
        if (filter instanceof IsNotNull) return of(column, Test.NOT_NULL);
        DataType type = schema.apply(column).dataType();
        if (!TYPES.contains(type) && !(type instanceof DecimalType)) return Optional.empty();
        if (filter instanceof EqualTo equal) return of(column, Test.IN, equal.value());
        if (filter instanceof In in && in.values().length <= VALUES_MAX) return of(column, Test.IN, in.values());
        if (filter instanceof LessThan less) return of(column, Test.LESS, less.value());
        if (filter instanceof LessThanOrEqual atMost) return of(column, Test.AT_MOST, atMost.value());
        if (filter instanceof GreaterThan greater) return of(column, Test.GREATER, greater.value());
        if (filter instanceof GreaterThanOrEqual atLeast) return of(column, Test.AT_LEAST, atLeast.value());
        if (filter instanceof StringStartsWith start) return of(column, Test.STARTS_WITH, start.value());
        return Optional.empty();
    }

    /// Refuses a filter whose result depends on a [Doubt], or on the form of a date. No plan shows a filter once it
    /// is pushed down.
    void check(Metadata marks) {
        if (test == Test.NULL || test == Test.NOT_NULL) return;
        boolean isMatch = test == Test.IN || test == Test.STARTS_WITH;
        Doubt.of(marks).ifPresent(doubt -> doubt.check(isMatch ? Doubt.Use.MATCH : Doubt.Use.ORDER));
        if (test != Test.STARTS_WITH)
            DateText.of(marks).ifPresent(dates -> values.forEach(value -> dates.checkLiteral(value.toString())));
    }

    private static Optional<Condition> of(String column, Test test, Object... values) {
        if (Arrays.stream(values).anyMatch(Objects::isNull)) return Optional.empty();
        List<Object> internal = Arrays.stream(values)
                .map(CatalystTypeConverters::convertToCatalyst)
                .toList();
        return Optional.of(new Condition(column, test, internal));
    }

    boolean holdsFor(@Nullable Object value) {
        if (value == null) return test == Test.NULL;
        return switch (test) {
            case NULL -> false;
            case NOT_NULL -> true;
            case IN -> isAmongValues(value);
            case LESS -> compare(value, values.get(0)) < 0;
            case AT_MOST -> compare(value, values.get(0)) <= 0;
            case GREATER -> compare(value, values.get(0)) > 0;
            case AT_LEAST -> compare(value, values.get(0)) >= 0;
            case STARTS_WITH -> ((UTF8String) value).startsWith((UTF8String) values.get(0));
        };
    }

    private boolean isAmongValues(Object value) {
        for (Object other : values) if (compare(value, other) == 0) return true;
        return false;
    }

    private static int compare(Object one, Object other) {
        if (one instanceof UTF8String text) return text.binaryCompare((UTF8String) other);
        if (one instanceof Decimal decimal) return decimal.compare((Decimal) other);
        if (one instanceof Boolean truth) return truth.compareTo((Boolean) other);
        if (one instanceof Double || one instanceof Float) {
            // As in Spark, NaN is the largest number. Adding 0 makes the two zeros equal.
            return Double.compare(((Number) one).doubleValue() + 0.0, ((Number) other).doubleValue() + 0.0);
        }
        return Long.compare(((Number) one).longValue(), ((Number) other).longValue());
    }
}
