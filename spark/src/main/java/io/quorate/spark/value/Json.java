package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A value of JSON. Numbers keep their text, so that no digit is lost before the type of the column is known.
public sealed interface Json {
    /// A string.
    record Text(String text) implements Json {}

    /// A number, `true`, `false` or `null`.
    record Literal(String text) implements Json {
        public static final Literal NULL = new Literal("null");
    }

    /// An array.
    record Elements(List<Json> elements) implements Json {}

    /// An object.
    record Members(Map<String, Json> members) implements Json {}

    /// @throws Misfit if the bytes are not one value of JSON
    static Json parse(byte[] text) {
        try (JsonParser parser = Codec.FACTORY.createParser(text)) {
            Json value = Codec.read(parser, parser.nextToken());
            if (parser.nextToken() != null) throw new IOException("more follows the first value");
            return value;
        } catch (IOException failure) {
            String reason =
                    failure instanceof JsonProcessingException json ? json.getOriginalMessage() : failure.getMessage();
            throw new Misfit(Misfit.quote(text) + " is not JSON: " + reason);
        }
    }

    /// The text of this value, in UTF-8.
    default byte[] bytes() {
        var text = new StringWriter();
        try (JsonGenerator generator = Codec.FACTORY.createGenerator(text)) {
            Codec.write(this, generator);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return text.toString().getBytes(UTF_8);
    }

    /// The calls of Jackson, which is part of Spark.
    final class Codec {
        private static final JsonFactory FACTORY = JsonFactory.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(Integer.MAX_VALUE)
                        .build())
                .build();

        private Codec() {}

        private static Json read(JsonParser parser, @Nullable JsonToken token) throws IOException {
            if (token == null) throw new IOException("a value is missing");
            if (token == JsonToken.START_OBJECT) {
                var members = new LinkedHashMap<String, Json>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    members.put(name, read(parser, parser.nextToken()));
                }
                return new Members(members);
            }
            if (token == JsonToken.START_ARRAY) {
                var elements = new ArrayList<Json>();
                for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                    elements.add(read(parser, next));
                }
                return new Elements(elements);
            }
            return token == JsonToken.VALUE_STRING ? new Text(parser.getText()) : new Literal(parser.getText());
        }

        private static void write(Json value, JsonGenerator generator) throws IOException {
            if (value instanceof Text text) {
                generator.writeString(text.text());
            } else if (value instanceof Literal literal) {
                generator.writeRawValue(literal.text());
            } else if (value instanceof Elements array) {
                generator.writeStartArray();
                for (Json element : array.elements()) write(element, generator);
                generator.writeEndArray();
            } else if (value instanceof Members object) {
                generator.writeStartObject();
                for (var member : object.members().entrySet()) {
                    generator.writeFieldName(member.getKey());
                    write(member.getValue(), generator);
                }
                generator.writeEndObject();
            }
        }
    }
}
