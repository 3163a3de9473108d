package io.quorate.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

/// The file `SERIES`: the random name of the scheduled backups of a single node's folder. A node that begins again on
/// an empty disk so never deletes the backups of the lost one.
public final class SeriesFile {
    private SeriesFile() {}

    /// The name; a new one if the file is missing or damaged, which is always safe.
    public static String readOrDraw(Path folder) throws IOException {
        Path file = folder.resolve("SERIES");
        String known = Files.exists(file) ? new String(Files.readAllBytes(file), US_ASCII) : "";
        if (known.matches("[0-9a-f]{16}")) return known;
        String drawn = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        Files.writeString(file, drawn, US_ASCII);
        return drawn;
    }
}
