package io.quorate.spark.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.spark.value.Json;
import io.quorate.spark.value.Misfit;
import io.quorate.spark.value.Values;
import java.util.Arrays;
import org.apache.spark.sql.types.DataTypes;

/// Checks a field that has the name of the key column. The column shows the key, so the field must be equal to it.
final class KeyField {
    private KeyField() {}

    /// @param id the key without its prefix
    static void check(String name, byte[] id, byte[] value) {
        if (!Arrays.equals(id, value)) throw hidden(name);
    }

    /// @param id the key without its prefix
    static void check(String name, byte[] id, Json value) {
        String text = String.valueOf(Values.fromJson(value, DataTypes.StringType, true));
        boolean isBinaryKey = value.equals(Values.toJson(id, DataTypes.BinaryType));
        if (!text.equals(new String(id, UTF_8)) && !isBinaryKey) throw hidden(name);
    }

    private static Misfit hidden(String name) {
        return new Misfit("differs from the key, which would hide it; give key-column another name").in(name);
    }
}
