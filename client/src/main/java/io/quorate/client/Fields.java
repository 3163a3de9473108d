package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The fields of a hash or of a stream entry. The arrays are not copies, and rows may share `names`.
///
/// If fields were chosen, `names` are those, in the chosen order, and a field that the row lacks has the value null.
///
/// @param values one for each name
public record Fields(byte[][] names, byte[] @Nullable [] values) {
    public int size() {
        return names.length;
    }

    /// The value of a field; null if the row has none.
    public byte @Nullable [] get(String name) {
        byte[] wanted = name.getBytes(UTF_8);
        for (int i = 0; i < names.length; i++) if (Arrays.equals(names[i], wanted)) return values[i];
        return null;
    }

    /// The fields that have a value, as UTF-8 texts.
    public Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        for (int i = 0; i < names.length; i++) {
            byte[] value = values[i];
            if (value != null) texts.put(new String(names[i], UTF_8), new String(value, UTF_8));
        }
        return texts;
    }
}
