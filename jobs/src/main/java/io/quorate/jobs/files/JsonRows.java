package io.quorate.jobs.files;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The objects of a JSON file. The file has objects one after the other, or arrays of objects.
///
/// A value is a `Map`, a `List`, a `String`, a `Boolean`, a [Numeral] or null.
final class JsonRows {
    /// Bounds the memory for a file that is one large object.
    private static final int ROW_CHARS_MAX = 64_000_000;

    private static final Pattern LONG_EXPONENT = Pattern.compile("[eE][-+]?\\d{4}");

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python writes NaN for a missing value
            .build();
    private static final ObjectMapper WRITER = new ObjectMapper();

    /// An object, with the line in which it begins.
    record Row(long line, Map<String, @Nullable Object> fields) {}

    /// A number, as the file spells it.
    record Numeral(@JsonValue @JsonRawValue String text) {
        BigDecimal value() {
            return new BigDecimal(text);
        }
    }

    private final InputFile file;
    private final JsonParser parser;
    private boolean isInArray;
    /// The line in which the present object begins; 0 between objects.
    private int objectLine;

    private long objectStartChars;

    private JsonRows(InputFile file, Reader text) throws IOException {
        this.file = file;
        parser = JSON.createParser(text);
    }

    /// The objects in a text. The text is closed at its end.
    static Stream<Row> of(InputFile file, Reader text) throws IOException {
        var rows = new JsonRows(file, text);
        return Stream.iterate(rows.next(), Objects::nonNull, previous -> rows.next())
                .map(Objects::requireNonNull);
    }

    /// A value as JSON.
    static String text(Object value) {
        try {
            return WRITER.writeValueAsString(value);
        } catch (JsonProcessingException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private @Nullable Row next() {
        try {
            objectLine = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT) return row();
                if (token != (isInArray ? JsonToken.END_ARRAY : JsonToken.START_ARRAY)) {
                    throw file.refusal(line(), "a row must be an object, but is " + InputFile.quote(parser.getText()));
                }
                isInArray = !isInArray;
            }
            return null;
        } catch (JsonProcessingException malformed) {
            int line = parser.currentLocation().getLineNr();
            String cause = malformed
                    .getOriginalMessage()
                    .replaceFirst("(?s) \\((start marker|for \\w+ start|not recognized).*", "");
            String object = objectLine == 0 || objectLine == line ? "" : ", in the object from line " + objectLine;
            throw file.refusal(line, "is no valid JSON" + object + ": " + cause);
        } catch (IOException failure) {
            throw file.unreadable(failure);
        }
    }

    private Row row() throws IOException {
        objectLine = line();
        objectStartChars = parser.currentLocation().getCharOffset();
        return new Row(objectLine, object());
    }

    private Map<String, @Nullable Object> object() throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) fields.put(parser.currentName(), value(parser.nextToken()));
        return fields;
    }

    private List<@Nullable Object> array() throws IOException {
        List<@Nullable Object> values = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) values.add(value(parser.currentToken()));
        return values;
    }

    private @Nullable Object value(JsonToken token) throws IOException {
        if (parser.currentLocation().getCharOffset() - objectStartChars > ROW_CHARS_MAX) {
            throw file.refusal(objectLine, "the object has over 64 million characters: write one for each row");
        }
        return switch (token) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> parser.getText();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NUMBER_INT -> new Numeral(parser.getText());
            case VALUE_NUMBER_FLOAT -> fraction(parser.getText());
            default -> null;
        };
    }

    private @Nullable Numeral fraction(String text) throws IOException {
        if (text.equals("NaN")) return null;
        if (parser.isNaN() || LONG_EXPONENT.matcher(text).find() || Double.isInfinite(Double.parseDouble(text))) {
            throw file.refusal(line(), "the number " + InputFile.quote(text) + " is out of range");
        }
        return new Numeral(text);
    }

    private int line() {
        return parser.currentTokenLocation().getLineNr();
    }
}
