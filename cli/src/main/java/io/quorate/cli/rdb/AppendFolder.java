package io.quorate.cli.rdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the files that hold the data of a Redis, in the order in which it loads them.
public final class AppendFolder {
    private static final String MANIFEST = ".manifest";
    private static final int MANIFEST_BYTES_MAX = 1 << 20;

    /// A line of a manifest. A name with spaces is in quotes.
    private static final Pattern FILE = Pattern.compile("(?:^| )file (?:\"([^\"]+)\"|(\\S+))");

    private static final Pattern TYPE = Pattern.compile("(?:^| )type ([bih])(?: |$)");

    private AppendFolder() {}

    /// @param path a file, a manifest, or the folder of a manifest
    /// @throws IOException with the reason, if that is none of these, or a file is missing
    public static List<Path> filesOf(Path path) throws IOException {
        if (Files.notExists(path)) throw new IOException(path + " does not exist");
        if (!Files.isDirectory(path)) return path.toString().endsWith(MANIFEST) ? listedIn(path) : List.of(path);
        try (Stream<Path> files = Files.list(path)) {
            List<Path> manifests = files.filter(file -> file.toString().endsWith(MANIFEST)
                            && !String.valueOf(file.getFileName()).startsWith("temp-"))
                    .toList();
            if (manifests.size() == 1) return listedIn(manifests.getFirst());
            throw new IOException(path + " has " + manifests.size() + " files named *" + MANIFEST
                    + ": name one, the folder appendonlydir, or dump.rdb");
        }
    }

    private static List<Path> listedIn(Path manifest) throws IOException {
        if (Files.size(manifest) > MANIFEST_BYTES_MAX) throw new IOException(manifest + " is too large for a manifest");
        List<Path> files = new ArrayList<>();
        for (String line : new String(Files.readAllBytes(manifest), StandardCharsets.UTF_8)
                .lines()
                .toList()) {
            if (line.isBlank() || line.startsWith("#")) continue;
            Matcher name = FILE.matcher(line);
            Matcher type = TYPE.matcher(line);
            if (!name.find() || !type.find())
                throw new IOException(manifest + " is damaged: a line has no file and type");
            if (type.group(1).equals("h")) continue;
            Path file = manifest.resolveSibling(Objects.requireNonNullElse(name.group(1), name.group(2)));
            if (!Files.isRegularFile(file)) throw new IOException(manifest + " lists " + file + ", which is missing");
            files.add(type.group(1).equals("b") ? 0 : files.size(), file);
        }
        if (files.isEmpty()) throw new IOException(manifest + " lists no file");
        return files;
    }
}
