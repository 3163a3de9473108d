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

/// Reads the events of one file: objects of JSON, one after the other.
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
                LogText text = open(bytes, name);
                JsonParser parser = JSON.createParser(text)) {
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
                String where = name + ", line " + parser.currentLocation().getLineNr();
                throw new IOException(where + ": " + (hasEvent ? "" : NO_LOG + ": ") + Printable.name(why), failure);
            }
        }
    }

    private static LogText open(InputStream bytes, String name) throws IOException {
        try {
            return new LogText(bytes);
        } catch (IOException failure) {
            throw new IOException(name + ": cannot be read: " + failure.getMessage(), failure);
        }
    }
}
