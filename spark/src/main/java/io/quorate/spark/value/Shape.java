package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.unsafe.types.UTF8String;
import org.jspecify.annotations.Nullable;

/// Infers the type of a column from its values: a number or a boolean only if that damages none of them.
public final class Shape {
    /// An object with more members is used as a map, so its names differ from row to row. It stays text.
    private static final int MEMBERS_MAX = 200;
    /// Longer digits are usually names, such as the number of a parcel, and not all of them fit a long.
    private static final int WHOLE_DIGITS_MAX = 18;

    private static final int DECIMAL_DIGITS = 38;

    private boolean hasScalars;
    private boolean isBinary;
    private boolean isBoolean = true;
    private boolean isWhole = true;
    private boolean isDouble = true;
    private boolean isDecimal = true;
    /// Digits behind the point of the first fraction; 0 before it.
    private int scale;
    /// Whether a field has a fraction such as `1.10`, which a double would print differently.
    private boolean hasTrailingZero;

    private @Nullable Shape elements;
    private @Nullable Map<String, Shape> members;

    /// Adds the value of a field, or a key.
    public void add(byte[] text) {
        isBinary |= !UTF8String.fromBytes(text).isValid();
        String string = new String(text, UTF_8);
        addScalar(string);
        // Digits with an `e`, such as 12e4, are usually hexadecimal.
        if (!string.contains(".") && (string.contains("e") || string.contains("E"))) isDouble = false;
        hasTrailingZero |= scaleOf(string) > 1 && string.endsWith("0");
    }

    /// Adds a value of JSON.
    public void add(Json value) {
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
            if (!literal.equals(Json.Literal.NULL)) addScalar(literal.text());
        } else {
            addScalar("");
        }
    }

    /// The type of all values so far; a string if there are none, or no other type has them all.
    public DataType type() {
        if (!hasScalars && elements != null && members == null) return DataTypes.createArrayType(elements.type());
        if (!hasScalars && elements == null && members != null && !members.isEmpty() && members.size() <= MEMBERS_MAX) {
            var struct = new StructType();
            for (var member : members.entrySet())
                struct = struct.add(member.getKey(), member.getValue().type());
            return struct;
        }
        if (!hasScalars || elements != null || members != null) return DataTypes.StringType;
        if (isBinary) return DataTypes.BinaryType;
        if (isBoolean) return DataTypes.BooleanType;
        if (isWhole) return DataTypes.LongType;
        if (isDouble && !hasTrailingZero) return DataTypes.DoubleType;
        if (isDecimal && scale > 0) return DataTypes.createDecimalType(DECIMAL_DIGITS, scale);
        return DataTypes.StringType;
    }

    private void addScalar(String text) {
        hasScalars = true;
        isBoolean &= text.equals("true") || text.equals("false");
        boolean isNumber = Numbers.isPlain(text) && !text.equals("-0");
        boolean hasExponent = text.contains("e") || text.contains("E");
        boolean isDigits = isNumber && !hasExponent && !text.contains(".");
        boolean isTooLong = isDigits && text.length() - (text.startsWith("-") ? 1 : 0) > WHOLE_DIGITS_MAX;
        isWhole &= isDigits && !isTooLong;
        boolean isSpecial = text.equals("NaN") || text.equals("Infinity") || text.equals("-Infinity");
        isDouble &= isSpecial || isNumber && !isTooLong && fitsDouble(text);
        isDecimal &= isNumber && !hasExponent && text.length() + scale <= DECIMAL_DIGITS;
        if (scale == 0) scale = scaleOf(text);
        isDecimal &= isDigits || scaleOf(text) == scale;
    }

    private static int scaleOf(String text) {
        int point = text.indexOf('.');
        return point < 0 || text.contains("e") || text.contains("E") ? 0 : text.length() - point - 1;
    }

    private static boolean fitsDouble(String text) {
        try {
            return Double.isFinite(Numbers.real(text, true));
        } catch (ArithmeticException unfit) {
            return false;
        }
    }
}
