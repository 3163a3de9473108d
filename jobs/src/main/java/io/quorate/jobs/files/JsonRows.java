package io.quorate.jobs.files;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The objects of a JSON file, each as one line. The file has objects one after the other, or arrays of objects.
final class JsonRows {
    /// Bounds the memory for a file that is one large object.
    private static final int ROW_CHARS_MAX = 64_000_000;

    private static final Pattern LONG_EXPONENT = Pattern.compile("[eE][-+]?\\d{4}");

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python writes NaN for a missing value
            .build();

    private final InputFile file;
    private final JsonParser parser;
    private boolean isInArray;
    /// The line in which the present object begins; 0 between objects.
    private int objectLine;

    private JsonRows(InputFile file, Reader text) throws IOException {
        this.file = file;
        parser = JSON.createParser(text);
    }

    /// The objects in a text. The text is closed at its end.
    static Stream<String> of(InputFile file, Reader text) throws IOException {
        var rows = new JsonRows(file, text);
        return Stream.iterate(rows.next(), Objects::nonNull, previous -> rows.next())
                .map(Objects::requireNonNull);
    }

    private @Nullable String next() {
        try {
            objectLine = 0;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT) return object();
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

    private String object() throws IOException {
        objectLine = line();
        var text = new StringWriter();
        try (JsonGenerator copy = JSON.createGenerator(text)) {
            copy.writeStartObject();
            for (int depth = 1; depth > 0; ) {
                JsonToken token = parser.nextToken();
                if (token.isStructStart()) depth++;
                if (token.isStructEnd()) depth--;
                if (token == JsonToken.VALUE_NUMBER_FLOAT) copyFraction(copy);
                else copy.copyCurrentEvent(parser);
                if (text.getBuffer().length() > ROW_CHARS_MAX) {
                    throw file.refusal(objectLine, "the object has over 64 million characters: write one for each row");
                }
            }
        }
        return text.toString();
    }

    /// Copies a number with all its digits, and without an exponent, with which Spark cannot infer a decimal.
    private void copyFraction(JsonGenerator copy) throws IOException {
        String text = parser.getText();
        if (text.equals("NaN")) {
            copy.writeNull();
        } else if (parser.isNaN()
                || LONG_EXPONENT.matcher(text).find()
                || Double.isInfinite(Double.parseDouble(text))) {
            throw file.refusal(line(), "the number " + InputFile.quote(text) + " is out of range");
        } else {
            copy.writeNumber(new BigDecimal(text).toPlainString());
        }
    }

    private int line() {
        return parser.currentTokenLocation().getLineNr();
    }
}
