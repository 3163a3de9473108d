package io.quorate.server.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The files of the console, from the class path.
public final class ConsoleFiles {
    /// Has the version of the pom.
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

    private static final Pattern PATH = Pattern.compile("/console/([a-z-]+\\.(js|css|svg))");

    /// A file with its media type.
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record File(String type, byte[] bytes) {}

    private ConsoleFiles() {}

    /// The file at a path of the admin port; empty if there is none.
    public static Optional<File> find(String path) {
        if (path.equals("/")) return read("index.html", "text/html");
        Matcher file = PATH.matcher(path);
        if (!file.matches()) return Optional.empty();
        String resource = switch (file.group(1)) {
            case "uplot.js" -> UPLOT + "uPlot.esm.js";
            case "uplot.css" -> UPLOT + "uPlot.min.css";
            default -> file.group(1);
        };
        return read(
                resource,
                switch (file.group(2)) {
                    case "js" -> "text/javascript";
                    case "css" -> "text/css";
                    default -> "image/svg+xml";
                });
    }

    private static Optional<File> read(String resource, String type) {
        try (InputStream in = ConsoleFiles.class.getResourceAsStream(resource)) {
            return in == null ? Optional.empty() : Optional.of(new File(type + "; charset=utf-8", in.readAllBytes()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
