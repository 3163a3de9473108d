package io.quorate.jobs.files;

import io.quorate.spark.value.Day;
import io.quorate.spark.value.Form;
import io.quorate.spark.value.Texts;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.StructField;
import org.jspecify.annotations.Nullable;

/// The type of a column of CSV, or of a field of JSON.
///
/// @param digits of a number: the most digits before the decimal mark
/// @param scale of a number: the most digits after it
/// @param fitsDouble of a number: whether a double keeps all digits of each value
/// @param marks the [Form] or the doubt of a column whose values have all been seen
record ColumnType(Kind kind, int digits, int scale, boolean fitsDouble, Metadata marks) implements Serializable {
    static final int LONG_DIGITS = 18;
    private static final int DECIMAL_DIGITS = 38;
    /// Digits that a double always keeps.
    private static final int DOUBLE_DIGITS = 15;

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
        return new ColumnType(kind, 0, 0, true, Metadata.empty());
    }

    /// The type of a number; text if no type keeps its digits.
    ///
    /// @param kind exact or floating
    static ColumnType of(Kind kind, BigDecimal number) {
        int digits = Math.max(1, number.precision() - number.scale());
        return new ColumnType(kind, digits, Math.max(0, number.scale()), fitsDouble(number), Metadata.empty()).orText();
    }

    /// True for the doubles without digits, as Spark writes them.
    static boolean isNotFinite(String text) {
        return text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity");
    }

    /// The type that holds the values of both.
    ColumnType widen(ColumnType other) {
        if (kind == Kind.EMPTY) return other;
        if (other.kind == Kind.EMPTY) return this;
        if (isNumber() && other.isNumber()) {
            Kind wider = kind == other.kind ? kind : Kind.FLOATING;
            boolean bothFit = fitsDouble && other.fitsDouble;
            return new ColumnType(wider, Math.max(digits, other.digits), Math.max(scale, other.scale), bothFit, marks)
                    .orText();
        }
        if (kind == other.kind) return this;
        return of(isTime() && other.isTime() ? Kind.TIMESTAMP : Kind.TEXT);
    }

    /// This type as the rules for numbers and dates have settled it, in a column that they have returned.
    ColumnType as(StructField settled) {
        DataType type = settled.dataType();
        Kind its = kind;
        if (type.equals(DataTypes.StringType)) its = Kind.TEXT;
        if (type.equals(DataTypes.DateType)) its = Kind.DATE;
        if (type.equals(DataTypes.TimestampType)) its = Kind.TIMESTAMP;
        return new ColumnType(its, digits, scale, fitsDouble, settled.metadata());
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
        if (Texts.isMissing(text)) return null;
        if (kind == Kind.BOOLEAN) return Boolean.valueOf(text);
        if (!isTime()) return convert(require(mark.parse(text)));
        Day day = require(Day.parseKnown(text));
        LocalDate date = require(day.date(Form.orders(marks)));
        return kind == Kind.DATE ? date : day.on(date);
    }

    /// The value of a cell of a marked export, see [CsvLines].
    @Nullable
    Object convertExported(String cell, boolean isQuoted, DecimalMark mark) {
        if (kind == Kind.TEXT && (isQuoted || !cell.isEmpty())) return CsvLines.unguarded(cell);
        return kind == Kind.FLOATING && isNotFinite(cell) ? Double.valueOf(cell) : convert(cell, mark);
    }

    /// The value of a number that the survey has seen.
    Object convert(BigDecimal number) {
        if (isDouble()) return number.doubleValue();
        return scale == 0 ? (Object) number.longValueExact() : number;
    }

    private static <T> T require(@Nullable T value) {
        if (value == null) throw new IllegalArgumentException("the value does not fit the column's type");
        return value;
    }

    boolean isTime() {
        return kind == Kind.DATE || kind == Kind.TIMESTAMP;
    }

    private ColumnType orText() {
        return isDouble() && !fitsDouble ? of(Kind.TEXT) : this;
    }

    private static boolean fitsDouble(BigDecimal number) {
        if (number.precision() <= DOUBLE_DIGITS && Math.abs(number.scale()) <= DECIMAL_DIGITS) return true;
        double near = number.doubleValue();
        if (!Double.isFinite(near)) return false;
        // Programs write a double with its fewest digits, or with a fixed number of them.
        return new BigDecimal(near).round(new MathContext(number.precision())).compareTo(number) == 0
                || BigDecimal.valueOf(near).compareTo(number) == 0;
    }

    boolean isDouble() {
        return kind == Kind.FLOATING || digits + scale > DECIMAL_DIGITS;
    }
}
