package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.apache.spark.sql.types.BinaryType;
import org.apache.spark.sql.types.BooleanType;
import org.apache.spark.sql.types.ByteType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DateType;
import org.apache.spark.sql.types.DayTimeIntervalType;
import org.apache.spark.sql.types.Decimal;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.DoubleType;
import org.apache.spark.sql.types.FloatType;
import org.apache.spark.sql.types.IntegerType;
import org.apache.spark.sql.types.LongType;
import org.apache.spark.sql.types.ShortType;
import org.apache.spark.sql.types.StringType;
import org.apache.spark.sql.types.TimestampNTZType;
import org.apache.spark.sql.types.TimestampType;
import org.apache.spark.sql.types.YearMonthIntervalType;
import org.apache.spark.unsafe.types.UTF8String;

/// The text of each type that is not nested. Values are in Spark's internal form: a date is a number of days.
final class Scalars {
    private Scalars() {}

    static boolean has(DataType type) {
        return type instanceof StringType
                || type instanceof BinaryType
                || type instanceof DateType
                || type instanceof TimestampType
                || type instanceof TimestampNTZType
                || type instanceof DayTimeIntervalType
                || type instanceof YearMonthIntervalType
                || isJsonLiteral(type);
    }

    /// Whether JSON has values of this type without quotes.
    static boolean isJsonLiteral(DataType type) {
        return type instanceof LongType
                || type instanceof IntegerType
                || type instanceof ShortType
                || type instanceof ByteType
                || type instanceof DoubleType
                || type instanceof FloatType
                || type instanceof DecimalType
                || type instanceof BooleanType;
    }

    static byte[] format(Object value, DataType type) {
        if (value instanceof UTF8String string) return string.clone().getBytes(); // Spark uses its buffer again
        if (value instanceof byte[] bytes) return bytes.clone();
        return text(value, type).getBytes(UTF_8);
    }

    /// @param exact whether a number has to be plain, and to keep all its digits
    /// @throws Misfit if the text is not a value of the type
    static Object parse(byte[] text, DataType type, boolean exact) {
        try {
            if (type instanceof StringType) {
                UTF8String string = UTF8String.fromBytes(text);
                if (!string.isValid()) throw new Misfit(Misfit.quote(text) + " is not UTF-8: read it as binary");
                return string;
            }
            if (type instanceof LongType) return Numbers.whole(text, exact);
            if (type instanceof IntegerType) return Math.toIntExact(Numbers.whole(text, exact));
            if (type instanceof ShortType) return (short) within(Numbers.whole(text, exact), Short.MAX_VALUE);
            if (type instanceof ByteType) return (byte) within(Numbers.whole(text, exact), Byte.MAX_VALUE);
            if (type instanceof BinaryType) return text;
            return parse(new String(text, ISO_8859_1), type, exact);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException unfit) {
            throw new Misfit(Misfit.quote(text) + " does not fit the type " + type.simpleString());
        }
    }

    private static Object parse(String text, DataType type, boolean exact) {
        if (type instanceof DoubleType) return Numbers.real(text, exact);
        if (type instanceof DecimalType decimal) return Numbers.decimal(text, decimal, exact);
        if (type instanceof TimestampType) return Times.parse(text);
        if (type instanceof BooleanType) return bool(text, exact);
        if (type instanceof DateType)
            return Math.toIntExact(LocalDate.parse(text).toEpochDay());
        if (type instanceof FloatType) {
            double wide = Numbers.real(text, exact);
            if (!Double.isFinite(wide)) return (float) wide;
            float number = Float.parseFloat(text);
            if (Float.isInfinite(number)) throw new ArithmeticException();
            return number;
        }
        if (type instanceof TimestampNTZType) {
            return Times.micros(LocalDateTime.parse(text.replace(' ', 'T')).toInstant(ZoneOffset.UTC));
        }
        if (type instanceof DayTimeIntervalType) return Times.micros(Instant.EPOCH.plus(Duration.parse(text)));
        if (type instanceof YearMonthIntervalType) {
            Period period = Period.parse(text);
            if (period.equals(period.withDays(0))) return Math.toIntExact(period.toTotalMonths());
        }
        throw new IllegalArgumentException();
    }

    private static String text(Object value, DataType type) {
        if (value instanceof Decimal decimal) return decimal.toJavaBigDecimal().toPlainString();
        if (type instanceof DateType) return LocalDate.ofEpochDay((int) value).toString();
        if (type instanceof TimestampType) return Times.instant((long) value).toString();
        if (type instanceof TimestampNTZType) {
            return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                    Times.instant((long) value).atOffset(ZoneOffset.UTC));
        }
        if (type instanceof DayTimeIntervalType)
            return Duration.of((long) value, ChronoUnit.MICROS).toString();
        if (type instanceof YearMonthIntervalType)
            return Period.ofMonths((int) value).normalized().toString();
        return value.toString();
    }

    private static boolean bool(String text, boolean exact) {
        String word = exact ? text : text.toLowerCase(Locale.ROOT);
        if (word.equals("true") || !exact && word.equals("1")) return true;
        if (word.equals("false") || !exact && word.equals("0")) return false;
        throw new IllegalArgumentException();
    }

    private static long within(long number, long max) {
        if (number < -max - 1 || max < number) throw new ArithmeticException();
        return number;
    }
}
