package io.quorate.server.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes maps, collections, texts, numbers, flags and null as one line of JSON. A map keeps its order.
///
/// It needs only Jackson's core. An embedded node may share its class path with Spark, which refuses any
/// version of Jackson's data binding but its own.
public final class JsonText {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonText() {}

    public static String of(Object value) {
        return text(value, Character.MAX_VALUE);
    }

    /// The text has only printable ASCII: all other characters are escaped.
    public static String inAscii(Object value) {
        return text(value, '~');
    }

    private static String text(Object value, char highestUnescaped) {
        var text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            write(out.setHighestNonEscapedChar(highestUnescaped), value);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return text.toString();
    }

    private static void write(JsonGenerator out, @Nullable Object value) throws IOException {
        switch (value) {
            case Map<?, ?> fields -> {
                out.writeStartObject();
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    out.writeFieldName(String.valueOf(field.getKey()));
                    write(out, field.getValue());
                }
                out.writeEndObject();
            }
            case Collection<?> elements -> {
                out.writeStartArray();
                for (Object element : elements) write(out, element);
                out.writeEndArray();
            }
            case null, default -> out.writeObject(value);
        }
    }
}
