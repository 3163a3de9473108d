package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.spark.value.Doubt.Use;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.function.Consumer;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.unsafe.types.UTF8String;
import org.jspecify.annotations.Nullable;

/// Infers the type of a column from its values: a number, a date or a boolean only if that damages none of
/// them.
public final class Shape implements Serializable {
    /// An object with more members is used as a map, so its names differ from row to row. It stays text.
    private static final int MEMBERS_MAX = 200;
    /// Longer digits are usually names, such as the number of a parcel, and not all of them fit a long.
    private static final int WHOLE_DIGITS_MAX = 18;

    /// A decimal is narrow, because Spark rounds a product to as few as 6 places if the precisions of its factors add
    /// up to 38. Three factors of this precision stay exact.
    private static final int PRECISION_MIN = 12;
    /// Digits in front of the point for values that are written later.
    private static final int SPARE_DIGITS = 3;

    private static final int PRECISION_MAX = 38;

    private boolean hasScalars;
    /// Whether a value is a string of JSON, and whether one is a number of JSON.
    private boolean hasStrings;

    private boolean hasLiterals;
    /// The first value that stands for null among numbers, such as an empty field.
    private @Nullable String gap;

    private boolean isBinary;
    private boolean isBoolean = true;
    private boolean isWhole = true;
    private boolean isDouble = true;
    private boolean isDecimal = true;
    /// Most digits in front of the point; fewest and most behind it.
    private int wholeDigits;

    private int scaleMin = Integer.MAX_VALUE;
    private int scaleMax;

    private final Numerals numerals = new Numerals();
    private final Texts texts = new Texts();

    /// Whether a value of JSON is neither a string nor null.
    private boolean hasNonStrings;

    private boolean hasNulls;

    private @Nullable Shape elements;
    private @Nullable LinkedHashMap<String, Shape> members;

    /// Adds the value of a field, or a key.
    public void add(byte[] text) {
        isBinary |= !UTF8String.fromBytes(text).isValid();
        String string = new String(text, UTF_8);
        addScalar(string);
        // Digits with an `e` alone, such as 12e4, are usually hexadecimal.
        if (isDouble && hasExponent(string) && !Texts.isMissing(string))
            isDouble = !string.chars().allMatch(Character::isLetterOrDigit);
    }

    /// Adds a value of JSON.
    public void add(Json value) {
        hasNonStrings |= !(value instanceof Json.Text || value.equals(Json.Literal.NULL));
        hasNulls |= value.equals(Json.Literal.NULL);
        if (value instanceof Json.Members object) {
            if (members == null) members = new LinkedHashMap<>();
            for (var member : object.members().entrySet()) {
                if (members.size() > MEMBERS_MAX) break;
                members.computeIfAbsent(member.getKey(), name -> new Shape()).add(member.getValue());
            }
        } else if (value instanceof Json.Elements array) {
            if (elements == null) elements = new Shape();
            for (Json element : array.elements()) elements.add(element);
        } else if (value instanceof Json.Literal literal) {
            if (literal.equals(Json.Literal.NULL)) return;
            hasLiterals = true;
            addScalar(literal.text());
        } else if (value instanceof Json.Text text) {
            hasStrings = true;
            addScalar(text.text());
        }
    }

    /// Adds the values of another shape.
    public void add(Shape other) {
        hasNonStrings |= other.hasNonStrings;
        hasNulls |= other.hasNulls;
        hasScalars |= other.hasScalars;
        hasStrings |= other.hasStrings;
        hasLiterals |= other.hasLiterals;
        if (gap == null) gap = other.gap;
        isBinary |= other.isBinary;
        isBoolean &= other.isBoolean;
        isWhole &= other.isWhole;
        isDouble &= other.isDouble;
        isDecimal &= other.isDecimal;
        wholeDigits = Math.max(wholeDigits, other.wholeDigits);
        scaleMin = Math.min(scaleMin, other.scaleMin);
        scaleMax = Math.max(scaleMax, other.scaleMax);
        numerals.add(other.numerals);
        texts.add(other.texts);
        if (other.elements != null) {
            if (elements == null) elements = new Shape();
            elements.add(other.elements);
        }
        if (other.members == null) return;
        if (members == null) members = new LinkedHashMap<>();
        for (var member : other.members.entrySet()) {
            if (members.size() > MEMBERS_MAX) break;
            members.computeIfAbsent(member.getKey(), name -> new Shape()).add(member.getValue());
        }
    }

    /// Passes on the places at which values have `null` of JSON. A member adds `.name` to a path, and an array
    /// `[]`.
    public void nullPaths(String path, Consumer<String> then) {
        if (hasNulls) then.accept(path);
        if (elements != null) elements.nullPaths(path + "[]", then);
        if (members != null) members.forEach((name, its) -> its.nullPaths(path + "." + name, then));
    }

    /// Whether a type reads some values of JSON as strings that are none.
    public boolean isMixed(DataType type) {
        if (type instanceof ArrayType array) return elements != null && elements.isMixed(array.elementType());
        if (!(type instanceof StructType struct)) return hasNonStrings && type.equals(DataTypes.StringType);
        return members != null
                && members.entrySet().stream()
                        .anyMatch(its -> its.getValue()
                                .isMixed(struct.apply(its.getKey()).dataType()));
    }

    /// The column for all values so far, with its [Form] or its [Doubt].
    ///
    /// @param name the column's name, or the path of a member
    /// @throws IllegalArgumentException if the user has named a column as numbers that has other values
    public StructField column(String name, Choices choices) {
        DataType type = scalarType();
        boolean isNested = elements != null || members != null;
        if (choices.isText(name)) return texts.text(name, choices, false);
        if (elements != null && hasOnlyNumbers()) {
            return new StructField(name, type(name, choices), true, elements.marksOfNumbers(name, choices));
        }
        if (choices.isNumber(name)) {
            if (isNested || !(type instanceof NumericType))
                throw new IllegalArgumentException("number-columns: '" + name + "' is no column of numbers");
            return new StructField(name, type, true, Form.withGaps(Metadata.empty()));
        }
        if (isNested) {
            DataType nested = type(name, choices);
            boolean hasTexts =
                    nested instanceof ArrayType array && array.elementType().equals(DataTypes.StringType);
            Metadata marks =
                    elements != null && hasTexts ? elements.texts.marksOfArray(name, choices) : Metadata.empty();
            return new StructField(name, nested, true, marks);
        }
        if (type.equals(DataTypes.StringType)) return texts.column(name, choices, true);
        if (!(type instanceof NumericType)) return DataTypes.createStructField(name, type(name, choices), true);
        return texts.orDates(numbers(name, type, choices), choices);
    }

    /// The column for values that all have a type of numbers, or are missing.
    private StructField numbers(String name, DataType type, Choices choices) {
        if (hasStrings) return texts.text(name, choices, true);
        if (gap == null) return numerals.column(name, type, choices, hasLiterals ? Use.COPY : Use.MATCH);
        String refusal = "column '" + name + "' has numbers, and '" + gap + "', which would be NULL among them";
        return new Doubt(Use.MATCH, refusal + choices.numberOrText(name)).column(name);
    }

    /// The marks for an array of these numbers, or of arrays of them.
    private Metadata marksOfNumbers(String name, Choices choices) {
        if (elements != null) return elements.marksOfNumbers(name, choices);
        return choices.isNumber(name)
                ? Metadata.empty()
                : numbers(name, scalarType(), choices).metadata();
    }

    /// The column for keys, which is text unless a type prints each of them as it is.
    public StructField keyColumn(String name, Choices choices) {
        DataType type = type(name, choices);
        boolean isKept = type instanceof DecimalType
                ? scaleMin == scaleMax
                : !type.equals(DataTypes.DoubleType) || numerals.printsAsDouble();
        if (isKept && !type.equals(DataTypes.StringType)) return DataTypes.createStructField(name, type, true);
        return texts.text(name, choices, false);
    }

    /// Whether the values are not all UTF-8.
    public boolean isBinary() {
        return isBinary;
    }

    /// Whether the values are numbers of JSON, or arrays of them.
    private boolean hasOnlyNumbers() {
        if (members != null || hasStrings) return false;
        return elements == null ? scalarType() instanceof NumericType : !hasScalars && elements.hasOnlyNumbers();
    }

    /// The type of all values so far; a string if there are none, or no other type has them all.
    private DataType type(String path, Choices choices) {
        if (isBinary) return DataTypes.BinaryType;
        if (hasStrings || gap != null) return DataTypes.StringType;
        if (!hasScalars && elements != null && members == null)
            return DataTypes.createArrayType(elements.type(path, choices));
        if (!hasScalars && elements == null && members != null && !members.isEmpty() && members.size() <= MEMBERS_MAX) {
            var struct = new StructType();
            for (var member : members.entrySet()) {
                StructField its = member.getValue().column(path + "." + member.getKey(), choices);
                struct = struct.add(member.getKey(), its.dataType(), true, its.metadata());
            }
            return struct;
        }
        return elements != null || members != null ? DataTypes.StringType : scalarType();
    }

    /// The type of the values that are neither nested nor missing.
    private DataType scalarType() {
        if (isBinary) return DataTypes.BinaryType;
        if (!hasScalars) return DataTypes.StringType;
        if (isBoolean) return DataTypes.BooleanType;
        if (isWhole) return DataTypes.LongType;
        if (isDouble && numerals.printsAsDouble()) return DataTypes.DoubleType;
        if (isDecimal && scaleMax > 0 && wholeDigits + scaleMax <= PRECISION_MAX) {
            int precision = Math.max(PRECISION_MIN, wholeDigits + SPARE_DIGITS + scaleMax);
            return DataTypes.createDecimalType(Math.min(precision, PRECISION_MAX), scaleMax);
        }
        return isDouble ? DataTypes.DoubleType : DataTypes.StringType;
    }

    private void addScalar(String text) {
        boolean isSpecial = text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity");
        boolean isNumber = Numbers.isPlain(text) && !text.equals("-0");
        texts.add(text.strip(), isNumber);
        if (!isSpecial && Texts.isMissing(text)) {
            if (gap == null) gap = text;
            return;
        }
        hasScalars = true;
        isBoolean &= text.equals("true") || text.equals("false");
        if (!isDouble && !isDecimal) return; // no numbers, for good
        isDecimal &= isNumber && !hasExponent(text);
        int scale = scaleOf(text);
        int digits = text.length() - (text.startsWith("-") ? 1 : 0) - (scale == 0 ? 0 : scale + 1);
        boolean isDigits = isNumber && scale == 0 && !hasExponent(text);
        boolean isTooLong = isDigits && digits > WHOLE_DIGITS_MAX;
        isWhole &= isDigits && !isTooLong;
        wholeDigits = Math.max(wholeDigits, digits);
        scaleMin = Math.min(scaleMin, scale);
        scaleMax = Math.max(scaleMax, scale);
        isDouble = isDouble && (isSpecial || isNumber && !isTooLong && fitsDouble(text));
        boolean isMinusZero = text.startsWith("-0.") && text.chars().noneMatch(c -> c > '0');
        numerals.add(text, isSpecial || hasExponent(text) || isMinusZero ? Numerals.IRREGULAR : scale);
    }

    private static boolean hasExponent(String text) {
        return text.indexOf('e') >= 0 || text.indexOf('E') >= 0;
    }

    private static int scaleOf(String text) {
        int point = text.indexOf('.');
        return point < 0 || hasExponent(text) ? 0 : text.length() - point - 1;
    }

    private static boolean fitsDouble(String text) {
        try {
            return Double.isFinite(Numbers.real(text, true));
        } catch (ArithmeticException unfit) {
            return false;
        }
    }
}
