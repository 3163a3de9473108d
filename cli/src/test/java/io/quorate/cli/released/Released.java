package io.quorate.cli.released;

import io.quorate.core.identity.FeatureLevel;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// The program of the last release, and the data of all releases, from `src/test/resources/released`.
final class Released {
    private static final String JAR = ".jar";

    private Released() {}

    /// The jars of the last release, without its libraries.
    static List<Path> jars() throws IOException {
        try (Stream<Path> files = Files.list(folder("level-" + FeatureLevel.PREVIOUS))) {
            return files.filter(file -> file.toString().endsWith(JAR)).sorted().toList();
        }
    }

    /// Loads the classes of the last release, beside those of the current one.
    static URLClassLoader program() throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars()) urls.add(jar.toUri().toURL());
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /// The class path of the last release, with the libraries of the current build.
    static String classPath() throws IOException {
        List<String> entries = new ArrayList<>();
        for (Path jar : jars()) entries.add(jar.toString());
        for (String entry : today().split(File.pathSeparator, -1)) if (isLibrary(entry)) entries.add(entry);
        return String.join(File.pathSeparator, entries);
    }

    /// The class path of this process.
    static String today() {
        return System.getProperty("java.class.path");
    }

    /// False for today's classes, which would stand in for any that the last release lacks.
    private static boolean isLibrary(String entry) {
        String name = Path.of(entry).getFileName().toString();
        return name.endsWith(JAR) && !name.startsWith("quorate-");
    }

    /// Unpacks data that a release has written.
    ///
    /// @param name name of the archive, such as `format-3/node`
    /// @param into folder for `data` and, if the data has a file of users, `users.acl`
    /// @return the content that a client must read from the data
    static Listing unpack(String name, Path into) throws IOException {
        Listing listing = null;
        try (var archive = new ZipInputStream(open(name + ".zip"))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                Path file = into.resolve(entry.getName()).normalize();
                if (entry.getName().equals("listing.jsonl")) listing = Listing.read(archive);
                else if (entry.isDirectory()) Files.createDirectories(file);
                else Files.copy(archive, file);
            }
        }
        return Objects.requireNonNull(listing, name);
    }

    private static InputStream open(String name) throws IOException {
        return resource(name).openStream();
    }

    private static Path folder(String name) throws IOException {
        try {
            return Path.of(resource(name).toURI());
        } catch (URISyntaxException impossible) {
            throw new IOException(impossible);
        }
    }

    private static URL resource(String name) {
        return Objects.requireNonNull(Released.class.getResource("/released/" + name), name);
    }
}
