package io.quorate.spark.value;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.MapType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/// Matches names in any case, as Spark does unless `spark.sql.caseSensitive` is set.
public final class Spelling {
    private Spelling() {}

    /// The name among some that is equal to a wanted one, or else the one that differs only in case.
    ///
    /// @return the wanted name if none matches
    /// @throws Misfit if none is equal, and several differ only in case
    public static String among(Collection<String> names, String wanted) {
        if (names.contains(wanted)) return wanted;
        List<String> found = names.stream()
                .filter(wanted::equalsIgnoreCase)
                .distinct()
                .sorted()
                .toList();
        if (found.size() > 1) {
            throw new Misfit("the name '" + wanted + "' is ambiguous between '" + String.join("' and '", found)
                    + "'; spell it as one of them, or set spark.sql.caseSensitive=true");
        }
        return found.isEmpty() ? wanted : found.get(0);
    }

    /// A value of JSON whose members are spelled as in the structs of a type.
    ///
    /// @throws Misfit if a name is ambiguous
    public static Json as(DataType type, Json value) {
        if (value instanceof Json.Elements array && type instanceof ArrayType its) {
            return new Json.Elements(array.elements().stream()
                    .map(element -> as(its.elementType(), element))
                    .toList());
        }
        if (!(value instanceof Json.Members object)) return value;
        var members = new LinkedHashMap<String, Json>();
        if (type instanceof MapType map) {
            object.members().forEach((name, member) -> members.put(name, as(map.valueType(), member)));
        } else if (type instanceof StructType struct) {
            for (StructField field : struct.fields()) {
                String name = among(object.members().keySet(), field.name());
                boolean isOfAnother =
                        !name.equals(field.name()) && struct.getFieldIndex(name).isDefined();
                Json member = isOfAnother ? null : object.members().get(name);
                if (member != null) members.put(field.name(), as(field.dataType(), member));
            }
        } else {
            return value;
        }
        return new Json.Members(members);
    }
}
