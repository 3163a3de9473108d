package io.quorate.jobs.files;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.jspecify.annotations.Nullable;

/// The type of a CSV column.
///
/// @param digits of a number: the most digits before the decimal mark
/// @param scale of a number: the most digits after it
record ColumnType(Kind kind, int digits, int scale) implements Serializable {
    static final int LONG_DIGITS = 18;
    private static final int DECIMAL_DIGITS = 38;

    private static final Pattern TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(Z|[-+]\\d\\d(?::?\\d\\d)?)?)?");

    enum Kind {
        /// The column has no value.
        EMPTY,
        BOOLEAN,
        EXACT,
        FLOATING,
        DATE,
        TIMESTAMP,
        TEXT
    }

    static ColumnType of(Kind kind) {
        return new ColumnType(kind, 0, 0);
    }

    /// The type that holds the values of both.
    ColumnType widen(ColumnType other) {
        if (kind == Kind.EMPTY) return other;
        if (other.kind == Kind.EMPTY) return this;
        if (kind == other.kind) {
            return new ColumnType(kind, Math.max(digits, other.digits), Math.max(scale, other.scale));
        }
        if (isNumber() && other.isNumber()) return of(Kind.FLOATING);
        return of(isTime() && other.isTime() ? Kind.TIMESTAMP : Kind.TEXT);
    }

    boolean isNumber() {
        return kind == Kind.EXACT || kind == Kind.FLOATING;
    }

    DataType inSpark() {
        return switch (kind) {
            case EMPTY, TEXT -> DataTypes.StringType;
            case BOOLEAN -> DataTypes.BooleanType;
            case DATE -> DataTypes.DateType;
            case TIMESTAMP -> DataTypes.TimestampType;
            case EXACT, FLOATING -> {
                if (isDouble()) yield DataTypes.DoubleType;
                yield scale == 0 ? DataTypes.LongType : DataTypes.createDecimalType(digits + scale, scale);
            }
        };
    }

    /// The value of a cell that the survey has seen.
    @Nullable
    Object convert(String cell, DecimalMark mark) {
        if (kind == Kind.TEXT || kind == Kind.EMPTY) return cell.isEmpty() ? null : cell;
        String text = cell.strip();
        if (ColumnSurvey.isMissing(text)) return null;
        if (kind == Kind.BOOLEAN) return Boolean.valueOf(text);
        if (kind == Kind.DATE) return LocalDate.parse(text);
        if (kind == Kind.TIMESTAMP) return require(time(text));
        BigDecimal number = require(mark.parse(text));
        if (isDouble()) return number.doubleValue();
        return scale == 0 ? (Object) number.longValueExact() : number;
    }

    /// The time in a text of ISO 8601, or null if there is none. A time without a zone is UTC.
    static @Nullable Instant time(String text) {
        Matcher time = TIME.matcher(text);
        if (!time.matches()) return null;
        try {
            return LocalDate.parse(time.group(1))
                    .atTime(time.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(time.group(2)))
                    .toInstant(time.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(time.group(3)));
        } catch (DateTimeException impossible) {
            return null;
        }
    }

    private static <T> T require(@Nullable T value) {
        if (value == null) throw new IllegalArgumentException("the value does not fit the column's type");
        return value;
    }

    private boolean isTime() {
        return kind == Kind.DATE || kind == Kind.TIMESTAMP;
    }

    private boolean isDouble() {
        return kind == Kind.FLOATING || digits + scale > DECIMAL_DIGITS;
    }
}
