package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.value.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// Gives values that a job only passes on the JSON that they were read from. A column of Spark has one type and one
/// kind of null, so `5` beside `"a"` would be written as `"5"`, and `null` would be left out.
final class JsonForms {
    private JsonForms() {}

    /// Whether a job that reads a stored value in a type, and changes nothing, writes a given value.
    static boolean isPassedOn(Json stored, DataType readAs, Json written) {
        try {
            return written.equals(Values.toJson(Values.fromJson(stored, readAs, false), readAs));
        } catch (Misfit otherValue) {
            return false;
        }
    }

    /// A written value whose unchanged parts are as they are stored.
    ///
    /// @param readAs the type in which the job has read the stored value; null if it has not
    /// @param type that of the written value
    static Json restore(Json stored, @Nullable DataType readAs, Json written, DataType type) {
        if (stored instanceof Json.Members old
                && written instanceof Json.Members object
                && type instanceof StructType struct) {
            var members = new LinkedHashMap<String, Json>();
            old.members().forEach((name, value) -> {
                Json member = object.members().get(name);
                DataType its = typeOf(struct, name);
                if (its == null) return;
                if (member != null) members.put(name, restore(value, typeOf(readAs, name), member, its));
                else if (value.equals(Json.Literal.NULL)) members.put(name, value);
            });
            object.members().forEach(members::putIfAbsent);
            return new Json.Members(members);
        }
        if (stored instanceof Json.Elements old
                && written instanceof Json.Elements array
                && type instanceof ArrayType its) {
            DataType element = readAs instanceof ArrayType read ? read.elementType() : null;
            var elements = new ArrayList<Json>();
            for (Json each : array.elements()) {
                Json before = counterpart(old.elements(), element, each, elements.size());
                elements.add(restore(before, element, each, its.elementType()));
            }
            return new Json.Elements(elements);
        }
        return readAs != null && isPassedOn(stored, readAs, written) ? stored : written;
    }

    /// The stored element that a written one comes from: the one at its index, unless it is another that has moved.
    private static Json counterpart(List<Json> stored, @Nullable DataType readAs, Json written, int index) {
        Json atIndex = index < stored.size() ? stored.get(index) : Json.Literal.NULL;
        // Only a string can stand for a value of another type.
        if (!DataTypes.StringType.equals(readAs) || !mayBeOtherType(written)) return atIndex;
        if (isPassedOn(atIndex, DataTypes.StringType, written)) return atIndex;
        return stored.stream()
                .filter(each -> isPassedOn(each, DataTypes.StringType, written))
                .findFirst()
                .orElse(atIndex);
    }

    /// A value whose stored row is unknown, with `null` in the empty places where other rows have that.
    ///
    /// @param written null if the column or the member is null
    /// @param path the value's place in its column, as in [io.quorate.spark.value.Shape#nullPaths]
    static @Nullable Json withNulls(@Nullable Json written, DataType type, String path, List<String> nullPaths) {
        if (written == null) return nullPaths.contains(path) ? Json.Literal.NULL : null;
        if (written instanceof Json.Elements array && type instanceof ArrayType its) {
            var elements = new ArrayList<Json>();
            for (Json each : array.elements()) elements.add(withNulls(each, its.elementType(), path + "[]", nullPaths));
            return new Json.Elements(elements);
        }
        if (!(written instanceof Json.Members object && type instanceof StructType struct)) return written;
        var members = new LinkedHashMap<>(object.members());
        for (var field : struct.fields()) {
            Json member = withNulls(members.get(field.name()), field.dataType(), path + "." + field.name(), nullPaths);
            if (member != null) members.put(field.name(), member);
        }
        return new Json.Members(members);
    }

    /// Whether a value has a string that may have been read from a number, a boolean, an array or an object.
    static boolean mayBeOtherType(Json value) {
        if (value instanceof Json.Elements array)
            return array.elements().stream().anyMatch(JsonForms::mayBeOtherType);
        if (value instanceof Json.Members object) {
            return object.members().values().stream().anyMatch(JsonForms::mayBeOtherType);
        }
        if (!(value instanceof Json.Text text) || !text.text().matches("(?s)true|false|[-\\d\\[{].*")) return false;
        try {
            return !(Json.parse(text.text().getBytes(UTF_8)) instanceof Json.Text);
        } catch (Misfit plainText) {
            return false;
        }
    }

    /// The type of a member of a struct, in any case; null if there is none.
    static @Nullable DataType typeOf(@Nullable DataType type, String name) {
        if (!(type instanceof StructType struct)) return null;
        if (struct.getFieldIndex(name).isDefined()) return struct.apply(name).dataType();
        for (var field : struct.fields()) if (field.name().equalsIgnoreCase(name)) return field.dataType();
        return null;
    }
}
