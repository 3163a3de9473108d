package io.quorate.server.memory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The text of `/proc/meminfo` or `/proc/self/status`, which has lines such as `VmRSS:   1024 kB`.
public record MemoryFigures(String text) {
    private static final long KIB = 1024;

    /// @throws java.nio.file.NoSuchFileException on other systems than Linux
    public static MemoryFigures read(Path file) throws IOException {
        return new MemoryFigures(Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    /// The figure behind a label, bytes.
    ///
    /// @throws IOException if there is no such figure
    public long bytes(String label) throws IOException {
        int from = text.indexOf(label);
        int to = from < 0 ? -1 : text.indexOf(" kB", from);
        if (to < 0) throw new IOException("no " + label);
        try {
            return Long.parseLong(text.substring(from + label.length(), to).strip()) * KIB;
        } catch (NumberFormatException other) {
            throw new IOException(other);
        }
    }
}
