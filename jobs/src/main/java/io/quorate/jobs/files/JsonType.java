package io.quorate.jobs.files;

import io.quorate.jobs.files.ColumnType.Kind;
import io.quorate.jobs.files.JsonRows.Numeral;
import io.quorate.jobs.run.Refusal;
import io.quorate.spark.value.Choices;
import io.quorate.spark.value.Doubt;
import io.quorate.spark.value.Numerals;
import io.quorate.spark.value.Texts;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/// Sees every value of a field of JSON, and finds the type that holds them all. A string is text or a date.
///
/// Spark's own inference takes `"007"` for a number, or else rounds fractions to doubles.
final class JsonType implements Serializable {
    private static final ColumnType TEXT = ColumnType.of(Kind.TEXT);

    /// The file and the line in which the field first occurs.
    private final String place;

    private ColumnType scalar = ColumnType.of(Kind.EMPTY);
    private @Nullable SortedMap<String, JsonType> fields;
    private @Nullable JsonType element;
    /// The type if strings that hold numbers count as numbers.
    private ColumnType unquoted = ColumnType.of(Kind.EMPTY);

    private final Numerals numerals = new Numerals();
    private final Texts texts = new Texts();
    private boolean hasNumber;
    private boolean exceedsLong;

    JsonType(String place) {
        this.place = place;
    }

    /// @param value a value of [JsonRows]
    void see(@Nullable Object value, InputFile file, long line) {
        if (value instanceof Map<?, ?> object) {
            if (fields == null) fields = new TreeMap<>();
            for (var field : object.entrySet()) {
                fields.computeIfAbsent((String) field.getKey(), name -> new JsonType(file.place(line)))
                        .see(field.getValue(), file, line);
            }
        } else if (value instanceof List<?> array) {
            if (element == null) element = new JsonType(place);
            for (Object each : array) element.see(each, file, line);
        } else if (value instanceof Numeral numeral) {
            BigDecimal number = numeral.value();
            hasNumber = true;
            exceedsLong |= number.precision() - number.scale() > ColumnType.LONG_DIGITS
                    && number.toBigInteger().bitLength() >= Long.SIZE;
            ColumnType type = ColumnType.of(Kind.EXACT, number);
            scalar = scalar.widen(type);
            unquoted = unquoted.widen(type);
            boolean hasExponent = numeral.text().contains("e") || numeral.text().contains("E");
            numerals.add(numeral.text(), hasExponent ? Numerals.IRREGULAR : number.scale());
            texts.add(numeral.text(), true);
        } else if (value != null) {
            scalar = scalar.widen(value instanceof Boolean ? ColumnType.of(Kind.BOOLEAN) : TEXT);
            String text = value.toString().strip();
            BigDecimal number =
                    unquoted.kind() == Kind.TEXT || text.contains(",") ? null : DecimalMark.POINT.parse(text);
            // A very long whole number is an identifier.
            if (number != null && number.precision() - number.scale() > ColumnType.LONG_DIGITS) number = null;
            texts.add(text, number != null);
            if (!Texts.isMissing(text))
                unquoted = unquoted.widen(number == null ? TEXT : ColumnType.of(Kind.EXACT, number));
        }
    }

    /// Widens this type by the values that another one has seen, and returns it.
    JsonType add(JsonType other) {
        scalar = scalar.widen(other.scalar);
        unquoted = unquoted.widen(other.unquoted);
        numerals.add(other.numerals);
        texts.add(other.texts);
        hasNumber |= other.hasNumber;
        exceedsLong |= other.exceedsLong;
        if (other.element != null) element = element == null ? other.element : element.add(other.element);
        if (other.fields != null) {
            if (fields == null) fields = new TreeMap<>();
            for (var field : other.fields.entrySet()) fields.merge(field.getKey(), field.getValue(), JsonType::add);
        }
        return this;
    }

    /// Settles the types of the members, once all values have been seen.
    ///
    /// @param path the field's name, for messages; empty for the rows
    /// @param notes gets a remark on each field that is text although it has other values
    /// @throws Refusal if two names differ only in case, which Spark ignores
    DataType inSpark(String path, Choices choices, Consumer<String> notes) {
        if (isText()) {
            if (kindCount() > 1 && !choices.isText(path)) {
                notes.accept(place + ": field " + path + " is text, because no other type holds all of its values");
            }
            return DataTypes.StringType;
        }
        if (element != null) return DataTypes.createArrayType(element.inSpark(path, choices, notes));
        if (fields == null) return isLongDecimal() ? DataTypes.createDecimalType(scalar.digits(), 0) : scalar.inSpark();
        var struct = new ArrayList<StructField>();
        Map<String, String> seen = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        fields.forEach((name, type) -> {
            String twin = seen.put(name, name);
            if (twin != null) {
                throw new Refusal(type.place + ": the fields " + InputFile.quote(name) + " and " + InputFile.quote(twin)
                        + " differ only in case: rename one");
            }
            String its = path.isEmpty() ? name : path + "." + name;
            type.settle(its, choices);
            struct.add(new StructField(name, type.inSpark(its, choices, notes), true, type.scalar.marks()));
        });
        return DataTypes.createStructType(struct);
    }

    /// Applies the rules for numbers and dates to a member.
    private void settle(String path, Choices choices) {
        boolean isNested = fields != null || element != null;
        if (element != null && kindCount() == 1 && element.isText() && !choices.isNumber(path)) {
            scalar = new ColumnType(Kind.EMPTY, 0, 0, true, element.texts.marksOfArray(path, choices));
        } else if (choices.isText(path)) {
            scalar = TEXT;
        } else if (element != null && hasOnlyNumbers()) {
            element.settle(path, choices);
            scalar = new ColumnType(Kind.EMPTY, 0, 0, true, element.scalar.marks());
        } else if (choices.isNumber(path)) {
            if (isNested || unquoted.kind() == Kind.TEXT)
                throw new Refusal("--number " + path + ": the field has values that are no numbers");
            scalar = unquoted;
        } else if (!isNested && scalar.kind() == Kind.TEXT) {
            scalar = scalar.as(
                    unquoted.isNumber()
                            ? texts.orDates(texts.text(path, choices, true), choices)
                            : texts.column(path, choices, true));
        } else if (hasOnlyNumbers()) {
            // Programs write doubles with an exponent where they are very large or small.
            if (numerals.hasOnlyDoublesWithExponent()) scalar = scalar.widen(ColumnType.of(Kind.FLOATING));
            scalar =
                    scalar.as(texts.orDates(numerals.column(path, scalar.inSpark(), choices, Doubt.Use.COPY), choices));
        }
    }

    /// Whether the values are numbers, or arrays of them.
    private boolean hasOnlyNumbers() {
        return kindCount() == 1 && (element == null ? scalar.isNumber() : element.hasOnlyNumbers());
    }

    /// A value that this type has seen, for Spark.
    ///
    /// @throws IllegalArgumentException or ArithmeticException for other values
    @Nullable
    Object convert(@Nullable Object value) {
        if (value == null) return null;
        if (isText()) return value instanceof String text ? text : JsonRows.text(value);
        if (element != null && value instanceof List<?> array) {
            return CollectionConverters.asScala(
                            array.stream().map(element::convert).toList())
                    .toList();
        }
        if (fields != null && value instanceof Map<?, ?> object) {
            return RowFactory.create(fields.entrySet().stream()
                    .map(field -> field.getValue().convert(object.get(field.getKey())))
                    .toArray());
        }
        if (scalar.isNumber() && value instanceof Numeral number) {
            return isLongDecimal() ? number.value() : scalar.convert(number.value());
        }
        if (scalar.isTime() && value instanceof Numeral digits) return scalar.convert(digits.text(), DecimalMark.POINT);
        if (value instanceof String text && (scalar.isNumber() || scalar.isTime() || scalar.kind() == Kind.EMPTY))
            return scalar.convert(text, DecimalMark.POINT);
        if (scalar.kind() == Kind.BOOLEAN && value instanceof Boolean) return value;
        throw new IllegalArgumentException("the value does not fit the field's type");
    }

    /// Parquet cannot store an object without fields, so that is text, too.
    private boolean isText() {
        return scalar.kind() == Kind.TEXT || kindCount() > 1 || fields != null && fields.isEmpty();
    }

    private int kindCount() {
        return (scalar.kind() == Kind.EMPTY ? 0 : 1) + (fields == null ? 0 : 1) + (element == null ? 0 : 1);
    }

    private boolean isLongDecimal() {
        return exceedsLong && scalar.scale() == 0 && !scalar.isDouble();
    }
}
