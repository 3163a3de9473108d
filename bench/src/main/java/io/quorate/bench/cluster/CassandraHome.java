package io.quorate.bench.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The released jars of Cassandra and the files that configure a node: the project `bench/cassandra`, which is not part
/// of the product.
///
/// @param java home of the Java that runs the nodes
record CassandraHome(MavenProject project, Path java) {
    /// Cassandra 5 does not run on the Java of Quorate.
    private static final String JAVA_VERSION = "17";

    private static final String JAVA_VARIABLE = "CASSANDRA_JAVA_HOME";
    private static final Path JAVA_HOMES = Path.of("/usr/lib/jvm");
    private static final String PROJECT = "bench/cassandra";

    /// How to install the Java that the nodes need.
    static final String INSTALL = "apt-get install openjdk-" + JAVA_VERSION + "-jre-headless, or set " + JAVA_VARIABLE
            + " to the folder of a Java " + JAVA_VERSION;

    /// Fetches the jars, if that was not done before.
    ///
    /// @param launcher path of the script `quorate`
    /// @throws IOException if the jars cannot be fetched, the launcher is not in a checkout, or there is no Java 17
    static CassandraHome build(String launcher) throws IOException, InterruptedException {
        Path java = findJava().orElseThrow(() -> new IOException("Java " + JAVA_VERSION + " is missing: " + INSTALL));
        return new CassandraHome(MavenProject.build(launcher, PROJECT), java);
    }

    /// The home of a Java that runs Cassandra; empty if there is none.
    static Optional<Path> findJava() {
        String given = System.getenv().getOrDefault(JAVA_VARIABLE, "");
        if (!given.isEmpty()) return findJava(List.of(Path.of(given)));
        if (!Files.isDirectory(JAVA_HOMES)) return Optional.empty();
        try (Stream<Path> homes = Files.list(JAVA_HOMES)) {
            return findJava(homes.sorted().toList());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /// The first of some folders that has a Java 17.
    static Optional<Path> findJava(List<Path> homes) {
        return homes.stream().filter(CassandraHome::isJava).findFirst();
    }

    private static boolean isJava(Path home) {
        Path release = home.resolve("release");
        if (!Files.isExecutable(home.resolve("bin/java")) || !Files.isReadable(release)) return false;
        try (Stream<String> lines = Files.lines(release)) {
            return lines.anyMatch(line -> line.matches("JAVA_VERSION=\"" + JAVA_VERSION + "[.\"].*"));
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }
}
