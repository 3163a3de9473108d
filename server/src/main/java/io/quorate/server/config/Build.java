package io.quorate.server.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/// The source from which this program was built.
public final class Build {
    /// Stands for a commit that is not known.
    public static final String UNKNOWN = "unknown";

    /// One line, written by the build.
    private static final String RESOURCE = "/io/quorate/server/commit";

    private static final int COMMIT_BYTES_MAX = 128;
    private static final String COMMIT = read();

    private Build() {}

    /// The commit, or [#UNKNOWN].
    public static String commit() {
        return COMMIT;
    }

    private static String read() {
        try (InputStream file = Build.class.getResourceAsStream(RESOURCE)) {
            return file == null
                    ? UNKNOWN
                    : commitIn(new String(file.readNBytes(COMMIT_BYTES_MAX), StandardCharsets.UTF_8));
        } catch (IOException _) {
            return UNKNOWN;
        }
    }

    static String commitIn(String text) {
        return text.lines()
                .map(String::strip)
                .findFirst()
                .filter(line -> !line.isEmpty())
                .orElse(UNKNOWN);
    }
}
