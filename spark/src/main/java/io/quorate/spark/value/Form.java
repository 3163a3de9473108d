package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.spark.sql.catalyst.util.ArrayData;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Decimal;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.MetadataBuilder;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.jspecify.annotations.Nullable;

/// The way in which the numbers or dates of a column are written. It lies in the metadata of an inferred
/// column, which Spark keeps while a query passes the column on.
///
/// @param places the fewest places of the numbers; -1 if they have no one form
/// @param orders see [Day#date]
/// @param hasGaps whether a text such as `n/a` stands for null
/// @param dateText the form of dates that stay text
public record Form(int places, String orders, boolean hasGaps, Optional<DateText> dateText) {
    private static final String PLACES = "quorate.places";
    private static final String ORDERS = "quorate.date-orders";
    private static final String GAPS = "quorate.gaps";
    private static final String REWRITE = "quorate.rewrite";

    /// The form in the metadata of a column.
    ///
    /// @param given the order of the dates in a column that was not inferred
    public static Form of(Metadata marks, Day.@Nullable Order given) {
        String order =
                String.valueOf(given == null ? Day.NO_ORDER : given.name().charAt(0));
        return new Form(
                marks.contains(PLACES) ? (int) marks.getLong(PLACES) : -1,
                marks.contains(ORDERS) ? marks.getString(ORDERS) : order.repeat(Day.STYLES.length()),
                marks.contains(ORDERS) || marks.contains(GAPS),
                DateText.of(marks));
    }

    /// The [#orders] in the metadata of an inferred column of dates.
    public static String orders(Metadata marks) {
        return marks.getString(ORDERS);
    }

    /// The refusal of a write that would replace the dates of a column by another spelling of them.
    public static Optional<String> rewrite(StructField column) {
        return Doubt.marks(column)
                .filter(marks -> marks.contains(REWRITE))
                .map(marks -> marks.getString(REWRITE))
                .findFirst();
    }

    static Metadata ofPlaces(int places) {
        return new MetadataBuilder().putLong(PLACES, places).build();
    }

    static Metadata ofDates(String orders, @Nullable String rewrite) {
        var marks = new MetadataBuilder().putString(ORDERS, orders);
        return (rewrite == null ? marks : marks.putString(REWRITE, rewrite)).build();
    }

    static Metadata withGaps(Metadata marks) {
        return new MetadataBuilder().withMetadata(marks).putBoolean(GAPS, true).build();
    }

    /// The text of a number with at least so many places, and no further zeros at its end.
    public static String text(BigDecimal number, int places) {
        BigDecimal brief = number.stripTrailingZeros();
        return brief.setScale(Math.max(places, brief.scale())).toPlainString();
    }

    /// The bytes of a value in a field of a hash.
    public byte[] toField(Object value, DataType type) {
        if (type instanceof ArrayType) return toJson(value, type).bytes();
        return places >= 0 && value instanceof Decimal number
                ? text(number.toJavaBigDecimal(), places).getBytes(UTF_8)
                : Values.toField(value, type);
    }

    /// A value as JSON.
    public Json toJson(@Nullable Object value, DataType type) {
        if (places >= 0 && value instanceof ArrayData array && type instanceof ArrayType its) {
            return new Json.Elements(IntStream.range(0, array.numElements())
                    .mapToObj(
                            i -> toJson(array.isNullAt(i) ? null : array.get(i, its.elementType()), its.elementType()))
                    .toList());
        }
        return places >= 0 && value instanceof Decimal number
                ? new Json.Literal(text(number.toJavaBigDecimal(), places))
                : Values.toJson(value, type);
    }

    /// As [Values#fromJson], in this form.
    public @Nullable Object fromJson(Json value, DataType type, boolean exact) {
        if (exact && value instanceof Json.Text text) checkDateText(text.text());
        if (type instanceof NumericType || isTime(type)) {
            if (value instanceof Json.Text text) return fromField(text.text().getBytes(UTF_8), type, exact);
            if (value instanceof Json.Literal literal && !literal.equals(Json.Literal.NULL))
                return fromField(literal.text().getBytes(UTF_8), type, exact);
        }
        return Values.fromJson(value, type, exact);
    }

    /// As [Values#fromField], in this form.
    public @Nullable Object fromField(byte[] text, DataType type, boolean exact) {
        if (hasGaps && Values.isScalar(type) && isGap(new String(text, UTF_8).strip(), type)) return null;
        if (isTime(type)) return time(text, type, exact);
        if (exact && dateText.isPresent()) checkDateText(new String(text, UTF_8));
        Object value = Values.fromField(text, type, exact);
        if (exact && places >= 0 && value != null && !Arrays.equals(toField(value, type), text)) {
            throw new Misfit(Misfit.quote(text) + " is written in another way than the numbers of the sample:"
                    + " name the column in number-columns or text-columns");
        }
        return value;
    }

    private void checkDateText(String text) {
        if (dateText.isPresent() && dateText.get().isInOtherForm(text))
            throw new Misfit("'" + text + "' is written in another way than the dates of the sample");
    }

    private Object time(byte[] text, DataType type, boolean exact) {
        String written = new String(text, UTF_8).strip();
        boolean isDate = type.equals(DataTypes.DateType);
        // Event times are read by the million, and most are in ISO 8601.
        Day day = !isDate && Times.isIso(written) ? Day.ofDigits(written) : Day.parseKnown(written);
        if (day == null || isDate && day.time() != null) return Scalars.parse(written.getBytes(UTF_8), type, exact);
        LocalDate date = day.date(orders);
        if (date == null) {
            throw new Misfit(Misfit.quote(text) + " needs its order of day, month and year in the option"
                    + " date-order: dmy, mdy or ymd");
        }
        return isDate ? (Object) Math.toIntExact(date.toEpochDay()) : (Object) Times.micros(day.on(date));
    }

    private static boolean isGap(String text, DataType type) {
        return Texts.isMissing(text) && !(text.equals("NaN") && type.equals(DataTypes.DoubleType));
    }

    private static boolean isTime(DataType type) {
        return type.equals(DataTypes.DateType) || type.equals(DataTypes.TimestampType);
    }
}
