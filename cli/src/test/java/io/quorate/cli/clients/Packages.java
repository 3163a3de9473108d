package io.quorate.cli.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/// Folders with scripts in `src/test`, and the packages that those for Node.js and Java need.
public final class Packages {
    /// The libraries of the scripts for Java, in the folder with the copies.
    public static final String JARS = "jars";

    private static final Path MODULE = Path.of(System.getProperty("quorate.root"), "cli");

    private Packages() {}

    /// The folder with the copies of the scripts.
    ///
    /// @param name as for [#install]
    public static Path installed(String name) {
        return MODULE.resolve("target").resolve(name);
    }

    /// Copies the scripts of a folder, and installs the packages that its lock file and its `pom.xml` name, if they are
    /// missing.
    ///
    /// @param name name of the folder in `src/test`
    public static synchronized void install(String name) throws IOException {
        Path source = MODULE.resolve("src/test").resolve(name);
        Path installed = Files.createDirectories(installed(name));
        try (Stream<Path> scripts = Files.list(source).filter(Files::isRegularFile)) {
            for (Path script : scripts.toList()) {
                Files.copy(script, installed.resolve(script.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        // None of the packages needs an install script.
        install(installed, "package-lock.json", "npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts");
        install(installed, "pom.xml", "mvn", "-B", "-q", "dependency:copy-dependencies", "-DoutputDirectory=" + JARS);
    }

    /// Runs a program among the copies of a folder's scripts, and returns its output.
    ///
    /// @throws IOException if it fails
    public static String run(String name, String... words) throws IOException {
        return Scripts.output(Scripts.start(installed(name), List.of(words), true));
    }

    /// @param list file that names the packages
    /// @param command command that installs them
    private static void install(Path installed, String list, String... command) throws IOException {
        Path wanted = installed.resolve(list);
        Path mark = installed.resolve("installed-" + list);
        if (!Files.exists(wanted) || Files.exists(mark) && Files.mismatch(wanted, mark) < 0) return;
        Scripts.output(Scripts.start(installed, List.of(command), true));
        Files.copy(wanted, mark, StandardCopyOption.REPLACE_EXISTING);
    }
}
