package io.quorate.doctor.eventlog;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Reads the events of one file: objects of JSON, one after the other. Jackson decodes UTF-8 and UTF-16.
final class EventFile {
    /// Longest text in an event. Plans of generated queries have tens of megabytes.
    private static final int TEXT_CHARS_MAX = 256 << 20;
    /// Deepest nesting; each operator of a plan takes two levels.
    private static final int DEPTH_MAX = 4_000;

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(TEXT_CHARS_MAX)
                    .maxNestingDepth(DEPTH_MAX)
                    .build())
            .build());

    private static final String NO_LOG = "not an event log of Spark";

    private EventFile() {}

    /// Passes each event of a file on.
    ///
    /// @param name the file as messages call it
    /// @return false if the file ends within an event
    /// @throws IOException with the name and the line, if the file is no log or is damaged
    static boolean read(Path file, String name, Consumer<JsonNode> events) throws IOException {
        try (InputStream bytes = Files.newInputStream(file);
                LogBytes.Watched text = opened(name, () -> LogBytes.of(bytes));
                JsonParser parser = opened(name, () -> JSON.createParser(text))) {
            boolean hasEvent = false;
            try {
                while (parser.nextToken() != null) {
                    JsonNode event = JSON.readTree(parser);
                    if (!event.path("Event").isTextual()) throw new IOException("no field \"Event\"");
                    hasEvent = true;
                    events.accept(event);
                }
                return true;
            } catch (IOException failure) {
                boolean isJson = failure instanceof JsonProcessingException;
                if (isJson && text.hasEnded()) return false;
                String why = failure instanceof JsonProcessingException json
                        ? "not JSON: " + json.getOriginalMessage()
                        : String.valueOf(failure.getMessage());
                if (why.contains("Invalid UTF-8")) why = "not UTF-8: convert the file to UTF-8, as iconv does";
                String where = name + ", line " + parser.currentLocation().getLineNr();
                throw new IOException(where + ": " + (hasEvent ? "" : NO_LOG + ": ") + Printable.name(why), failure);
            }
        }
    }

    private interface Opening<T> {
        T open() throws IOException;
    }

    private static <T> T opened(String name, Opening<T> opening) throws IOException {
        try {
            return opening.open();
        } catch (IOException failure) {
            throw new IOException(name + ": cannot be read: " + failure.getMessage(), failure);
        }
    }
}
